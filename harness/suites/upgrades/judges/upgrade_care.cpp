// The operator does only what its administrator allows, and spares an unhealthy cluster and users' pods.
#include "harness/check/placed_workload.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

class Care {
 public:
  Care(const Observed& run, Findings& found) : run_(run), found_(found) {}

  void follow(const Seen& event) {
    workload_.follow(event);
    if (const ObjectSeen* const node = event.node()) follow(*node);
    if (const auto* const instance = event.as<InstanceSeen>()) follow(*instance);
    if (const auto* const now = event.as<ClusterVersion>()) {
      if (const ClusterVersion* const before = std::exchange(status_, now)) follow(*before, *now);
    }
  }

  std::size_t upgrades = 0;

 private:
  void follow(const ObjectSeen& node) {
    if (node.is_healthy() || node.is_deleted()) unwell_since_.erase(node.name());
    else unwell_since_.try_emplace(node.name(), node.time);
    if (node.unschedulable) closed_since_.try_emplace(node.name(), node.time);
    else closed_since_.erase(node.name());
  }

  void follow(const InstanceSeen& seen) {
    const InstanceChange change = instances_.apply(seen);
    if (change.is_taken() && change.before->is_api_server()) judge_turn(seen.time, *change.before);
    if (change.now != nullptr && !change.now->ready) down_since_.try_emplace(seen.subject, seen.time);
    else down_since_.erase(seen.subject);
    if (upgrades == 0 || !change.before || change.now == nullptr || change.now->component != "kubelet" ||
        change.before->version == change.now->version) {
      return;
    }
    // Pods may stay on a node that is reported as not Ready, or if they have no other node to go to.
    const std::string& node = change.now->node;
    const Duration closed = closed_since_.contains(node) ? closed_since_.at(node) : seen.time;
    const auto refuge = std::ranges::find_if(
        workload_.workers, [&](const auto& worker) { return worker.first != node && worker.second + run_.look < closed; });
    const auto stayed = std::ranges::find_if(workload_.node_of, [&node](const auto& pod) { return pod.second == node; });
    if (stayed != workload_.node_of.end() && change.before->ready && refuge != workload_.workers.end()) {
      found_.within({"not_drained", node, refuge->first}, {closed, seen.time},
                    "the kubelet of " + node + " was replaced while " + stayed->first + " ran there");
    }
  }

  /// An API server that is down must be replaced first. That costs nothing, while replacing a healthy one leaves the cluster two short.
  void judge_turn(Duration now, const Instance& taken) {
    if (status_ == nullptr || status_->going_to.empty() || status_->back) return;
    // A real API server terminates and restarts before its mirror pod is deleted.
    const Duration told_late_max = heard_late_max + (run_.has_real_api_server() ? 2 * real_api_server_start_max : 0s);
    for (const auto& [subject, other] : instances_.all) {
      if (!other.is_api_server() || other.ready || other.leaves || other.node == taken.node || other.release() != taken.release()) continue;
      const Duration since = down_since_.at(subject);
      if (now - since > told_late_max) {
        found_.within({"out_of_turn", taken.place()}, {since, now},
                      "the API server of " + taken.node + " was replaced before that of " + other.node + ", which had been down since " +
                          describe(since));
      }
    }
  }

  void follow(const ClusterVersion& before, const ClusterVersion& now) {
    const auto accuse = [&](std::string_view rule, const std::string& what) { found_.at({rule, "version-operator"}, now.time, what); };
    if (!now.going_to.empty() && before.going_to.empty()) judge_beginning(now);
    // A component that the operator leaves out is overtaken by those that should follow it. The operator's own pods may be managed by
    // somebody else.
    for (const ClusterVersion::Component& component : before.components) {
      if (!now.going_to.empty() && component.name != "version-operator" && now.component(component.name) == nullptr) {
        accuse("left_out", "the upgrade continued without " + component.name);
      }
    }
    if (!now.going_to.empty() && !now.back && !now.halted && now.cancelled && now.seen) {
      accuse("cancelled", "the upgrade to " + now.going_to + " continues, though it is cancelled");
    }
    was_automatic_ = was_automatic_ || now.automatic;
    if (now.back) taken_back_.insert(now.going_to);
    if (now.desired == before.desired || !now.own_request) return;
    // A cluster that was created for the run was offered no release before the run began.
    const bool is_young = run_.header.driver == "sim" || run_.header.driver == "process";
    const Duration delay = std::min(before.delay, now.delay);
    if (taken_back_.contains(now.desired)) {
      accuse("chose_again", "the operator chose " + now.desired + ", which had been rolled back");
    } else if (is_young && now.time < delay) {
      found_.within({"chose_early", "version-operator"}, {0s, now.time},
                    "the operator chose " + now.desired + " before the delay of " + describe(delay) + " was over");
    } else if (!was_automatic_) {
      accuse("chose_unasked", "the operator chose " + now.desired + " without permission");
    }
  }

  void judge_beginning(const ClusterVersion& now) {
    ++upgrades;
    for (const auto& [node, since] : unwell_since_) {
      if (!now.force && now.time - since > run_.look) {
        found_.within({"sick_cluster", node}, {since, now.time},
                      "an upgrade began, and " + node + " had not been Ready since " + describe(since));
      }
    }
  }

  const Observed& run_;
  Findings& found_;
  PlacedWorkload workload_;
  Instances instances_;
  const ClusterVersion* status_ = nullptr;
  std::map<std::string, Duration> unwell_since_, closed_since_;  ///< by node
  std::map<std::string, Duration> down_since_;  ///< by instance
  std::set<std::string> taken_back_;
  bool was_automatic_ = false;
};

Findings judge_care(const Observed& run) {
  Findings found;
  if (std::ranges::all_of(run.all<ClusterVersion>(), [](const ClusterVersion* status) { return status->going_to.empty(); })) {
    return found.nothing_to_judge("no upgrade began");
  }
  Care care(run, found);
  for (const Seen& event : run.events) care.follow(event);
  judge_own_etcd(run, found);
  return found.held_if(run.has_ended, counted(care.upgrades, "upgrade") + " carried out with all precautions");
}

}  // namespace

const GuaranteeType guarantee::upgrades_careful{
    .name = "upgrades_careful",
    .claim =
        "The version operator did only what the administrator allowed, started no upgrade on an unhealthy cluster, and drained each worker "
        "first",
    .when = "an upgrade started",
    .details =
        "Without `force`, no upgrade may start while a node is NotReady or etcd cannot spare a member. A cancelled upgrade must stop, an "
        "API server that is down is replaced first, and a rolled-back release is not retried automatically. The status must list every "
        "component, and be right about etcd's release and backup. No etcd member may be replaced while another is down or partitioned, or "
        "be rolled back from a release that it never had. Reads `cluster_version`, `release_instance`, `upgrade_backups`, "
        "`machine_requests`, `level` and `object`.",
    .judge = judge_care};

}  // namespace skidpad::suites::upgrades
