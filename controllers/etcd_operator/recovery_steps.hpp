/// @file recovery_steps.hpp
/// Rebuilds a cluster from one member's data or from a backup. Each step is saved in the status before it is taken, so that the next leader
/// can continue, and old data is kept aside (E13, E16, K8, K11). recovery_decision.hpp decides which step comes next.
///
/// etcd 3.4 cannot raise its revision from outside, so the operator writes until it is high enough. Meanwhile the member serves on
/// metricsPort + 1, which clients do not know. A member that loses its disk restores the backup again, so the revision is checked once more
/// before clients are let in. During a requested restore, old members may keep serving unobserved. To cover that, the last known write rate
/// is added for as long as they took to stop, up to 15 minutes.
#pragma once

#include "controllers/etcd_operator/recovery_decision.hpp"
#include "controllers/etcd_operator/step_tools.hpp"

namespace skidpad::controllers::etcd_operator {

class RecoverySteps {
 public:
  explicit RecoverySteps(StepTools tools) : tools_(tools), seen_(tools.seen), memory_(tools.memory) {}

  /// Begins a recovery from a survivor or from a backup, or reports that neither is left. False if nothing was begun.
  /// @param being_backed_up  a backup is in progress that may hold newer data than the existing ones
  Task<Result<bool>> begin(Action action, bool being_backed_up);
  /// Takes the next step of the recovery that the status describes.
  Task<Result<void>> go_on();

 private:
  Task<Result<void>> take(RecoveryStep step);
  Revision newest_revision_possible() const;
  Revision revisions_since_start() const;
  Task<Result<void>> stop_members();
  Task<void> forget_members();
  Task<Result<void>> look_for_newer_backup();
  Task<Result<void>> choose_host(ObservedHost host);
  Task<Result<void>> begin_cluster(std::string member);
  Task<Result<void>> raise_revision(std::string member);
  /// The revision to reach. It is fixed on the first call, so that the operator's own writes do not move it.
  Task<Result<Revision>> fix_aim(client::EtcdClient& etcd, Revision now);
  /// The revision reached: `end`, or one more.
  Task<Result<Revision>> write_until(client::EtcdClient& etcd, Revision now, Revision end);
  Task<Result<void>> start_normally(std::string member);
  void finish(const MemberAnswer& answer);

  StepTools tools_;
  const Observation& seen_;
  ClusterMemory& memory_;
};

}  // namespace skidpad::controllers::etcd_operator
