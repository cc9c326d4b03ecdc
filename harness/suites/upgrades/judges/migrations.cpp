// A release's migration succeeds before anything runs that release, and never runs again after that.
#include "harness/runtime/version.hpp"
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

struct MigrationCourse {
  std::set<std::string> jobs;
  std::optional<Duration> wanted, succeeded, marked, changed;  ///< when each first happened
  std::size_t attempts = 0;                                    ///< upgrades to the release
  bool has_failed = false, has_marker = false;
};

bool goes_up(const ClusterVersion& status) {
  const auto from = runtime::parse_version(status.version), to = runtime::parse_version(status.going_to);
  return from && to && compare(to.value(), from.value()) > 0;
}

void note_first(std::optional<Duration>& first, bool holds, Duration now) {
  if (holds && !first) first = now;
}

MigrationCourse follow_migration(const Observed& run, const std::string& release, Findings& found) {
  MigrationCourse course;
  bool is_under_way = false;
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterVersion>()) {
      const bool was_under_way = std::exchange(is_under_way, status->going_to == release && !status->back && goes_up(*status));
      course.attempts += is_under_way && !was_under_way;
      note_first(course.wanted, is_under_way, event.time);
      note_first(
          course.changed,
          is_under_way && std::ranges::any_of(status->components, [](const auto& component) { return component.state != "NotStarted"; }),
          event.time);
    }
    if (const auto* const instance = event.as<InstanceSeen>()) {
      note_first(course.changed, course.wanted && instance->version == release, event.time);
    }
    if (const auto* const marker = event.as<MigrationMarker>(); marker != nullptr && marker->subject == release) {
      course.has_marker = !marker->gone;
      note_first(course.marked, course.has_marker, event.time);
    }
    const auto* const job = event.as<MigrationJob>();
    if (job == nullptr || job->subject != release) continue;
    if (course.jobs.insert(job->uid).second && (course.succeeded || course.has_marker)) {
      found.at({"repeated", release}, event.time, "the migration to " + release + " ran again after it had succeeded");
    }
    note_first(course.succeeded, job->succeeded, event.time);
    course.has_failed = job->failed;
  }
  return course;
}

Findings judge_migrations(const Observed& run) {
  Findings found;
  std::size_t offered = 0, jobs = 0;
  std::string unseen;
  for (const ReleaseContents* const contents : run.all<ReleaseContents>()) {
    if (!contents->migration) continue;
    const std::string& release = contents->subject;
    const MigrationCourse course = follow_migration(run, release, found);
    ++offered, jobs += course.jobs.size();
    if (!course.wanted || (course.marked && *course.marked + heard_late_max < *course.wanted)) continue;  // the migration had run before
    // A Job may come and go while a watch is interrupted.
    if (course.marked && !course.succeeded && !course.has_failed) {
      unseen = release;
      continue;
    }
    const auto is_early = [&course](std::optional<Duration> time) {
      return time && (!course.succeeded || *time + heard_late_max < *course.succeeded);
    };
    if (is_early(course.changed)) {
      found.at({"skipped", release}, *course.changed, "a component went to " + release + " before its migration had succeeded");
    }
    if (is_early(course.marked)) {
      found.at({"marked_early", release}, *course.marked, "the migration to " + release + " was marked as done before it had succeeded");
    }
    if (course.changed && !course.has_marker) {
      found.missed({"unmarked", release}, {*course.changed, run.end}, "the migration to " + release + " has no marker");
    }
    if (course.jobs.size() > course.attempts) {
      found.within({"retried", release}, {*course.wanted, run.end},
                   counted(course.jobs.size(), "migration Job") + " ran for " + counted(course.attempts, "upgrade") + " to " + release);
    }
  }
  if (offered == 0) return found.left_out();
  if (!unseen.empty()) return found.cannot_tell("the migration to " + unseen + " has its marker, and its Job was not seen to succeed");
  return jobs == 0
             ? found.nothing_to_judge("no migration ran")
             : found.held_if(run.has_ended, counted(jobs, "migration Job") + ", none after a success, and no component changed before one");
}

}  // namespace

const GuaranteeType guarantee::migrated_once{
    .name = "migrated_once",
    .claim = "A release's migration succeeded before any component changed, and never ran again",
    .when = "a release has a `migration`",
    .details =
        "A failed migration runs again only when the upgrade is requested again, and only a successful one gets a marker. Reads "
        "`migration_job`, `migration_marker`, `release_instance` and `cluster_version`.",
    .requestable = true,
    .judge = judge_migrations};

}  // namespace skidpad::suites::upgrades
