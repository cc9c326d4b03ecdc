// What the ClusterTemplate and the controller's Events say, against the ClusterVersion.
#include "harness/suites/catalog/judges.hpp"

namespace skidpad::suites::catalog {
namespace {

/// A repeated Event only increments its count, so there may be fewer Events than upgrades.
void judge_reports(const Observed& run, const std::vector<Duration>& begun, Findings& found) {
  std::size_t reported = 0;
  for (const Seen& event : run.events) {
    const KubernetesEvent* const taken = event.reported("OfferTaken");
    if (taken == nullptr) continue;
    const Duration saved = reported < begun.size() ? begun[reported] : run.end;
    found.lasted({"reported_early", "cluster"}, {event.time, saved}, run.look,
                 "an Event reported an upgrade " + taken->message + " that had not begun");
    ++reported;
  }
}

Findings judge_status(const Observed& run) {
  Findings found;
  const std::vector<Truth> course = course_of(run);
  if (course.empty()) return found.nothing_to_judge("no catalog was served");
  LastingConditions conditions(found, "outdated", run.look);
  std::vector<Duration> begun;
  const TemplateStatus* before = &course.front().status;
  for (const Truth& now : course) {
    conditions.set("cluster", now.now, now.wrong_with_status());
    const bool has_arrived = before->state == state::upgrading && now.status.state == state::upgraded;
    const bool is_back = before->state == state::rolling_back && now.status.version != before->version;
    if ((has_arrived || is_back) && now.status.version != now.running()) {
      found.at({"claimed_early", "cluster"}, now.now,
               "the status said that " + now.status.version + " runs while " + now.running() + " did");
    }
    if (now.status.state == state::upgrading && (before->state != state::upgrading || before->target != now.status.target)) {
      begun.push_back(now.now);
      if (now.status.previous != now.running()) {
        found.at({"wrong_way_back", "cluster"}, now.now,
                 "the status reported the previous version as " + now.status.previous + ", and " + now.running() + " ran");
      }
    }
    before = &now.status;
  }
  conditions.end(run.end);
  judge_reports(run, begun, found);
  if (const std::string wrong = course.back().wrong_with_status(); !wrong.empty()) return found.cannot_tell("when the run ended, " + wrong);
  return found.held_if(run.has_ended, "it followed the cluster through " + counted(begun.size(), "upgrade") + ", never more than " +
                                          describe(run.look) + " behind");
}

}  // namespace

const GuaranteeType guarantee::template_status_truthful{
    .name = "template_status_truthful",
    .claim = "The ClusterTemplate reported the running version, the upgrade in progress and the failed versions correctly",
    .when = "a catalog was served",
    .details = "Compares `cluster_template` with `release_order`. No Event may report an upgrade that has not started.",
    .requestable = true,
    .judge = judge_status};

}  // namespace skidpad::suites::catalog
