/// @file cluster_controller.hpp
/// One EtcdCluster under the operator's care: looks at it, decides, does one step, tells the status. Called again and again.
///
///     Observer ──▶ Observation ──▶ decide() ──▶ UpkeepSteps or RecoverySteps ──▶ report_on() ──▶ ClusterMemory
///
/// Promise: the truth is read from the API and from etcd each time, not from a cache, and at most one step is made of what was seen.
#pragma once

#include "controllers/etcd_operator/cluster_memory.hpp"
#include "controllers/etcd_operator/observer.hpp"
#include "controllers/etcd_operator/step_tools.hpp"

namespace skidpad::controllers::etcd_operator {

class ClusterController {
 public:
  ClusterController(Surroundings& surroundings, std::string namespace_name, std::string name);
  /// One look and at most one step. The value: how long until the next look.
  Task<Result<Duration>> reconcile();
  /// Others may have led meanwhile.
  void begin_term() { memory_.may_have_secrets_left = true; }

  // For backups of this cluster.
  const MemberContacts& contacts() const { return contacts_; }
  const ClusterStatus& status() const { return memory_.status; }
  bool being_backed_up = false;   ///< one backup at a time (K3)

 private:
  Task<Result<void>> go_on_with_recovery(StepTools tools);
  /// False if nothing was to be done, or could be.
  Task<Result<bool>> carry_out(StepTools tools, Action action);
  void log_wait(const Action& action);
  /// Into what is remembered; not saved yet. True if the cluster has just begun.
  bool tell_status(const Observation& seen, const Action& action);

  Surroundings& around_;
  runtime::Runtime& runtime_;
  MemberContacts contacts_;
  ClusterMemory memory_;
  Observer observer_;
  std::string told_wait_;
};

}  // namespace skidpad::controllers::etcd_operator
