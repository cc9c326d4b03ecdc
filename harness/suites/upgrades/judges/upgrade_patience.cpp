// An upgrade waits where it has to: for its administrator, for the proving time, and for a new release of etcd.
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

class Waits {
 public:
  explicit Waits(Findings& found) : found_(found) {}

  void follow(const ClusterVersion& before, const ClusterVersion& now) {
    follow_pause(before, now);
    follow_trial(before, now);
    follow_etcd(before, now);
  }

  std::size_t count = 0;

 private:
  /// The operator may finish the step in progress, and also what it began in the reconcile that found the pause.
  void follow_pause(const ClusterVersion& before, const ClusterVersion& now) {
    if (!now.paused || now.back || now.desired != before.desired) {
      paused_ = nullptr;
      return;
    }
    if (paused_ == nullptr) {
      if (now.seen) paused_ = &now, ++count;
      return;
    }
    const std::string during = " during the pause that began at " + describe(paused_->time);
    for (const ClusterVersion::Component& component : now.components) {
      const ClusterVersion::Component *const at_pause = paused_->component(component.name), *const last = before.component(component.name);
      if (at_pause == nullptr || last == nullptr || last->done >= component.done) continue;
      // Each node is a step of its own: only the one in progress may be finished.
      if (at_pause->state == "NotStarted" || (component.name == "kubelet" && at_pause->done + 1 < component.done)) {
        found_.at({"during_pause", component.name}, now.time, component.name + " was upgraded" + during);
      }
    }
    if (now.of_etcd().done > paused_->of_etcd().done + 1 && now.of_etcd().done > before.of_etcd().done) {
      found_.at({"during_pause", "etcd"}, now.time, "etcd members were replaced" + during);
    }
  }

  void follow_trial(const ClusterVersion& before, const ClusterVersion& now) {
    const Duration began = std::exchange(trial_began_, !before.on_trial_ms || now.going_to != before.going_to ? now.time : trial_began_);
    if (!before.on_trial_ms || now.on_trial_ms || now.back || now.going_to != before.going_to || !now.failure.empty()) return;
    ++count;
    if (before.paused && now.paused) found_.at({"during_pause", "trial"}, now.time, "the second step began during a pause");
    const Duration wanted = std::chrono::milliseconds(*before.on_trial_ms);
    if (now.time - began + heard_late_max < wanted) {
      found_.began({"trial_cut_short", now.going_to}, {began, now.time},
                   "the second step began after " + describe(now.time - began) + " of a proving time of " + describe(wanted));
    }
  }

  void follow_etcd(const ClusterVersion& before, const ClusterVersion& now) {
    const std::string release = before.of_etcd().to;
    if (release.empty()) etcd_began_ = now.time;
    count += release.empty() && now.of_etcd().version && !now.of_etcd().to.empty();  // older records do not show rollbacks
    if (!release.empty() && !now.etcd_back.empty()) {
      found_.within({"etcd_given_up", release}, {etcd_began_, now.time}, "etcd " + release + " was rolled back");
    }
  }

  Findings& found_;
  const ClusterVersion* paused_ = nullptr;  ///< the first status that had observed the pause
  Duration trial_began_{}, etcd_began_{};
};

Findings judge_patience(const Observed& run) {
  Findings found;
  Waits waits(found);
  const ClusterVersion* last = nullptr;
  for (const ClusterVersion* const now : run.all<ClusterVersion>()) {
    if (const ClusterVersion* const before = std::exchange(last, now)) waits.follow(*before, *now);
  }
  return waits.count == 0 ? found.nothing_to_judge("no upgrade had anything to wait for")
                          : found.held_if(run.has_ended, counted(waits.count, "wait") + " kept");
}

}  // namespace

const GuaranteeType guarantee::upgrades_patient{
    .name = "upgrades_patient",
    .claim = "Upgrades respected pauses and the proving time, and gave etcd time to start",
    .when = "an upgrade was paused, had a proving time or included etcd",
    .details =
        "No component may start its upgrade during a pause, emulation must last for the proving time, and etcd must not be rolled back "
        "without cause. Reads `cluster_version`.",
    .judge = judge_patience};

}  // namespace skidpad::suites::upgrades
