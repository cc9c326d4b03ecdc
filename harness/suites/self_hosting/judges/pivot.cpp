// A temporary control plane is on one node. It leaves when every node's own servers have been ready beside it, does not wait long for a
// node that is off, hands its Leases over, and does not come back.
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

/// The Leases must be handed over. Otherwise no scheduler or controller-manager works until they expire.
void judge_leases(const Observed& run, Duration came, const Pivot& left, Findings& found) {
  const Duration late = left.time + run.timers.leader_lease_duration / 2 + heard_late_max;
  std::map<std::string, std::string> holders;
  std::set<std::string> handed_over;
  for (const ObjectSeen* const lease : run.all<ObjectSeen>()) {
    if (lease->subject != "Lease/kube-system/kube-controller-manager" && lease->subject != "Lease/kube-system/kube-scheduler") continue;
    const std::string before = std::exchange(holders[lease->subject], lease->holder);
    const Duration taken = lease->time - lease->held;
    // Judge the first holder after the temporary control plane, if it comes before the Lease would expire a second time.
    if (taken < left.time - left.since_last_look - heard_late_max || before.empty() || before == lease->holder ||
        !handed_over.insert(lease->subject).second) {
      continue;
    }
    if (!before.empty() && !lease->holder.empty() && taken > late && taken <= late + 2 * run.timers.leader_lease_duration) {
      found.within({"lease_kept", left.subject}, {came, taken},
                   "the temporary control plane left at " + describe(left.time) + ", and " + lease->subject + " had to expire before " +
                       lease->holder + " could take it");
    }
  }
}

class Pivots {
 public:
  Pivots(const Observed& run, Findings& found) : run_(run), found_(found) {}

  void follow(const Pivot& look) {
    if (!temporary_.empty()) follow_wait(look.time);
    std::optional<Duration>& since = ready_since_[look.subject];
    since = look.ready ? since.value_or(look.time) : std::optional<Duration>();
    if (look.ready) ready_beside_.insert(look.subject);
    if (look.temporary > 0 && !temporary_.contains(look.subject)) comes(look);
    else if (look.temporary == 0 && temporary_.erase(look.subject) > 0) leaves(look);
  }

  void end() {
    if (left_ != nullptr) judge_leases(run_, came_, *left_, found_);
    for (const std::string& node : temporary_) {
      found_.missed({"never_left", node}, {run_.end, run_.end}, "the temporary control plane never left " + node);
    }
    for (const auto& [wait, until] : waits_) {
      found_.lasted({"waits", wait.first}, {wait.second, until}, run_.timers.node_lease_duration + 1min,
                    "the temporary control plane waited for " + wait.first + ", which was off, and all others were ready");
    }
  }

  bool was_seen() const { return left_ != nullptr || !temporary_.empty(); }

 private:
  void comes(const Pivot& look) {
    if (!temporary_.empty()) {
      found_.at({"two_at_once", look.subject}, look.time,
                "a temporary control plane was on " + look.subject + " and on " + *temporary_.begin());
    }
    if (std::exchange(hosts_itself_, false)) {
      found_.at({"came_back", look.subject}, look.time, "a temporary control plane came back to " + look.subject);
    }
    std::erase_if(ready_beside_, [this](const std::string& node) { return !ready_since_.at(node); });
    temporary_.insert(look.subject);
    came_ = look.time;
  }

  void leaves(const Pivot& look) {
    left_ = &look;
    // A node that has not shown up for half of its Lease's duration may be lost.
    const std::string_view rule = look.time - came_ >= run_.timers.node_lease_duration / 2 ? "left_without" : "left_early";
    hosts_itself_ = true;
    for (const auto& [other, since] : ready_since_) {
      if (ready_beside_.contains(other)) continue;
      hosts_itself_ = false;
      found_.within({rule, other}, {look.time - look.since_last_look, look.time},
                    "the temporary control plane left " + look.subject + ", and that of " + other + " had not been ready yet");
    }
  }

  void follow_wait(Duration now) {
    const auto is_missed = [](const auto& node) { return !node.second; };
    // To move into its pods, etcd needs every node.
    if (std::ranges::count_if(ready_since_, is_missed) != 1 || run_.last<EtcdHandover>() != nullptr) return;
    const std::string& lost = std::ranges::find_if(ready_since_, is_missed)->first;
    Duration others_ready = came_;
    for (const auto& [node, since] : ready_since_) others_ready = std::max(others_ready, since.value_or(came_));
    for (const Premise& cut : run_.premises({Effect::power_lost})) {
      if (cut.is_on(lost) && cut.time.contains(came_)) waits_[{lost, others_ready}] = std::min(now, cut.time.end);
    }
  }

  const Observed& run_;
  Findings& found_;
  std::map<std::string, std::optional<Duration>> ready_since_;  ///< by node; none while it is not ready
  std::set<std::string> ready_beside_;                          ///< nodes that were ready at some time beside a temporary control plane
  std::set<std::string> temporary_;                             ///< nodes
  std::map<std::pair<std::string, Duration>, Duration> waits_;  ///< end of each wait, by node and start
  const Pivot* left_ = nullptr;                                 ///< the observation that found the last temporary one gone
  Duration came_{};
  bool hosts_itself_ = false;
};

Findings judge_pivot(const Observed& run) {
  Findings found;
  Pivots pivots(run, found);
  for (const Pivot* const look : run.all<Pivot>()) pivots.follow(*look);
  pivots.end();
  return pivots.was_seen() ? found.held("the temporary control plane left after the self-hosted one was ready on every node")
                           : found.nothing_to_judge("no temporary control plane was seen");
}

}  // namespace

const GuaranteeType guarantee::pivoted_when_ready{
    .name = "pivoted_when_ready",
    .claim = "The temporary control plane ran on one node, and was removed once the self-hosted one was ready on every node",
    .when = "a temporary control plane was seen",
    .details = "Reads `pivot`. It must wait for a node that was off when it started, but only for a limited time.",
    .judge = judge_pivot};

}  // namespace skidpad::suites::self_hosting
