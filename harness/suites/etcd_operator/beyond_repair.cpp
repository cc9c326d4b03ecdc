// When the etcd operator is right to leave its cluster down. Exploration does not report that.
#include "harness/check/impairments.hpp"
#include "harness/check/remediations.hpp"
#include "harness/suites/etcd_operator/judges.hpp"
#include "harness/suites/etcd_operator/suite.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// Whether a member lost its data just after another member had been unavailable.
bool is_quorum_destroyed(const JudgedRun& run) {
  const auto* const status = run.last<ClusterStatus>();
  const auto* const members = run.last<EtcdMembers>();
  // With two voters, the quorum needs both.
  if (status == nullptr || members == nullptr || members->serves || status->may_recover || status->voters > 2) return false;
  std::set<std::string> silent;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    for (const Member& member : look->members) {
      if (member.voter && !member.healthy) silent.insert(member.node);
    }
  }
  return std::ranges::any_of(run.faults, [&](const FaultInterval& loss) {
    if (!loss.effects.has_any(history::data_lost) || std::chrono::abs(members->time - loss.injected) > run.look) return false;
    const auto hits_another = [&](const FaultInterval& other) {
      return other.effects.has(Effect::member_hit) && !other.effects.has(Effect::etcd_changed) && other.targets != loss.targets &&
             std::ranges::any_of(other.targets, [&silent](const std::string& node) { return silent.contains(node); });
    };
    return touches_any(during(run, hits_another), {loss.injected - run.look, loss.injected});
  });
}

/// A learner's data is not enough to rebuild the cluster. A host that is unavailable for too long is replaced, and loses its disk.
bool is_all_data_destroyed(const JudgedRun& run) {
  const EtcdMembers* served = nullptr;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) served = look->serves ? look : served;
  if (served == nullptr || run.last<Backups>() != nullptr) return false;
  const std::vector<Remediation> replaced = remediations(run);
  return std::ranges::all_of(served->members, [&](const Member& member) {
    const bool was_replaced = std::ranges::count(replaced, member.node, &Remediation::node) > 0;
    const auto takes_its_data = [&](const FaultInterval& fault) {
      return fault.is_on(member.node) &&
             (fault.effects.has_any(history::data_lost) || (fault.effects.has(Effect::node_silent) && was_replaced));
    };
    return !member.voter || touches_any(during(run, takes_its_data), {served->time - heard_late_max, Duration::max()});
  });
}

}  // namespace

std::string why_beyond_repair(const JudgedRun& run) {
  if (is_quorum_destroyed(run)) {
    return "its faults together destroyed the quorum of the etcd operator's cluster, and no recovery is allowed";
  }
  return is_all_data_destroyed(run)
             ? "its faults together destroyed the data of all voters of the etcd operator's cluster, and there is no backup"
             : "";
}

}  // namespace skidpad::suites::etcd_operator
