/// @file guarantee_watches.hpp
/// What a run looks at only because one of its scenario's guarantees is judged by it: watches beside the run, inventories, drills.
/// Promise: each only reads the cluster, but for the writes of the etcd handover and the bootstrapper's drills after everything else.
#pragma once

#include "harness/scenario/etcd_handover_watch.hpp"
#include "harness/scenario/object_inventory.hpp"
#include "harness/scenario/run_context.hpp"
#include "harness/scenario/traces_look.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::scenario {

class GuaranteeWatches {
 public:
  explicit GuaranteeWatches(RunContext& run) : run_(run) {}

  /// Those that follow the cluster from its first moment.
  void begin_before_creation();
  /// Those of what must not change once everything is there.
  void begin_in_steady_state();
  /// @param when  "before" or "after" the faults
  Task<void> take_inventory(std::string when);
  /// What is read at the end of a run.
  Task<void> audit_etcd_handover();
  Task<void> audit();

 private:
  bool asks_for_inventory() const { return run_.asks_for(suites::core::guarantee::objects_preserved) || run_.asks_for(suites::self_hosting::guarantee::checkpoints_settled); }
  Task<void> await_end_of_copies();
  Task<void> await_even_workload();
  Task<void> look_at_upgrade_backups();
  Task<void> look_at_machines();
  Task<void> compare_etcd_data();

  RunContext& run_;
  CheckpointParents checkpointed_;  ///< before the faults
  Strategies strategies_;           ///< likewise
  std::unique_ptr<EtcdHandoverWatch> etcd_handover_;
};

}  // namespace skidpad::scenario
