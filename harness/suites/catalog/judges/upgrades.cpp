// The catalog controller begins the upgrades and rollbacks that it should, and no others.
#include "harness/suites/catalog/judges.hpp"

namespace skidpad::suites::catalog {
namespace {

class Permission {
 public:
  Permission(const Observed& run, Findings& found) : run_(run), found_(found) {}

  void follow(const Truth& before, const Truth& now) {
    if (now.order.by_catalog && now.order.desired != before.order.desired) judge_order(now);
    if (now.status.state == before.status.state && now.status.target == before.status.target) return;
    if (now.status.state == state::upgrading) judge_upgrade(before, now);
    if (now.status.state == state::rolling_back && !before.wants_back() && !before.has_target_failed()) {
      accuse("needless_rollback", now, now.status.target + " was rolled back, though it had not failed and no rollback was requested");
    }
    if (now.status.state == state::active && (before.status.state == state::upgrading || before.status.state == state::upgraded)) {
      judge_finish(before, now);
    }
  }

  std::size_t upgrades = 0;

 private:
  void accuse(std::string_view rule, const Truth& now, const std::string& what) { found_.at({rule, "catalog"}, now.now, what); }

  void judge_upgrade(const Truth& before, const Truth& now) {
    ++upgrades;
    window_closes_.reset();
    const std::string& version = now.status.target;
    if (!now.fits(version)) {
      const std::string what = "an upgrade to " + version + " began in spite of " + listed(now.reasons_against(version, now.running()));
      if (now.republished.contains(version)) {
        found_.lasted({"outdated", version}, {now.published.at(version).time, now.now}, now.served.poll + run_.look, what);
      } else {
        accuse("incompatible", now, what);
      }
    }
    if (before.asked == version) return;
    if (before.failed.contains(version)) {
      return accuse("failed_before", now, version + " had been rolled back, and was tried again without a new request");
    }
    if (!now.automatic) return accuse("unasked", now, "an upgrade to " + version + " began without a request or permission");
    if (now.window_closed_for() > run_.look) {
      return accuse("outside_window", now,
                    "the automatic upgrade to " + version + " began " + describe(now.window_changes_in()) + " before its window opened");
    }
    if (now.window_length > Duration::zero() && now.window_length < std::chrono::hours(24)) {
      window_closes_ = now.now - now.window_age() + now.window_length;
    }
    const std::string newest = now.next_automatic();
    if (newest != version && now.fits(version) && std::ranges::count(now.status.offers, newest) > 0) {
      accuse("not_newest", now, version + " was taken automatically while " + newest + " was on offer");
    }
  }

  /// Finishing an upgrade makes its rollback impossible.
  void judge_finish(const Truth& before, const Truth& now) {
    const bool has_arrived = before.running() == before.status.target;
    const bool goes_on =
        (!before.asked.empty() && before.asked != before.status.target) || (before.automatic && !before.status.offers.empty());
    if (before.order.by_catalog && !(has_arrived && (before.action == "finish" || goes_on))) {
      accuse("finished_unasked", now, "the rollback of " + before.status.target + " was made impossible without a request");
    }
  }

  /// The status must record an upgrade or rollback before the ClusterVersion is changed, because the next leader knows only the status.
  void judge_order(const Truth& now) {
    const bool is_forward = now.status.state == state::upgrading && now.desired() == now.status.target;
    const bool is_back = now.status.state == state::rolling_back && now.desired() == now.status.previous;
    if (!is_forward && !is_back) {
      accuse("unrecorded", now,
             "the ClusterVersion was set to " + now.order.desired + " while the status said " + now.status.state +
                 (now.status.target.empty() ? "" : " of " + now.status.target));
    }
    if (is_forward && window_closes_) {
      found_.lasted({"ordered_late", "catalog"}, {*window_closes_, now.now}, run_.look,
                    "the automatic upgrade to " + now.status.target + " reached the ClusterVersion after its window had closed");
    }
  }

  const Observed& run_;
  Findings& found_;
  std::optional<Duration> window_closes_;  ///< end of the window in which the last upgrade began, if it was automatic
};

Findings judge_allowed(const Observed& run) {
  Findings found;
  const std::vector<Truth> course = course_of(run);
  if (course.empty()) return found.nothing_to_judge("no catalog was served");
  Permission permission(run, found);
  for (std::size_t index = 1; index < course.size(); ++index) permission.follow(course[index - 1], course[index]);
  if (course.back().published.size() < 2) return found.nothing_to_judge("no other version was published");
  return found.held_if(run.has_ended, counted(permission.upgrades, "upgrade") + " begun, none without permission");
}

Findings judge_prompt(const Observed& run) {
  Findings found;
  const std::vector<Truth> course = course_of(run);
  if (course.empty()) return found.nothing_to_judge("no catalog was served");
  std::size_t done = 0;
  Truth::Duty duty;
  Duration since{};
  const Truth* before = &course.front();
  for (const Truth& now : course) {
    const bool has_acted = now.status.state != before->status.state || now.action != before->action;
    before = &now;
    if (now.duty().what == duty.what && &now != &course.back()) continue;
    if (!duty.what.empty()) {
      const Duration known = duty.version.empty() ? since : std::max(since, now.published.at(duty.version).time + now.served.poll);
      found.lasted({"late", "catalog"}, {known, now.now}, run.look, duty.what + " was due and did not begin; limit " + describe(run.look));
      done += has_acted ? 1 : 0;
    }
    duty = now.duty();
    since = now.now;
  }
  if (!duty.what.empty()) return found.cannot_tell("the run ended before " + duty.what);
  if (done == 0) return found.nothing_to_judge("no upgrade, rollback or action was due for long enough");
  return found.held_if(run.has_ended, counted(done, "step") + " begun within " + describe(run.look));
}

}  // namespace

const GuaranteeType guarantee::template_upgrades_allowed{
    .name = "template_upgrades_allowed",
    .claim = "The catalog controller started only upgrades and rollbacks that the administrator requested or allowed",
    .when = "another template version was published",
    .details =
        "An upgrade must go to a compatible version. An automatic one must start inside the window, take the newest offer, and never retry "
        "a version that failed. Reads `template_request`, `cluster_template` and `release_order`.",
    .requestable = true,
    .judge = judge_allowed};

const GuaranteeType guarantee::template_upgrades_prompt{
    .name = "template_upgrades_prompt",
    .claim = "The catalog controller started every upgrade, rollback and action as soon as it was due",
    .when = "an upgrade, a rollback or an action was due",
    .details = "A request is due at once, and an automatic upgrade when its window opens.",
    .requestable = true,
    .judge = judge_prompt};

}  // namespace skidpad::suites::catalog
