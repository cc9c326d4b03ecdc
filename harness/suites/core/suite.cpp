#include "harness/suites/core/suite.hpp"

#include "harness/check/remediations.hpp"
#include "harness/fault/fault_types.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/own_conduct.hpp"

namespace skidpad::suites::core {
namespace {

void add_end_facts(const JudgedRun& run, EndFacts& facts) {
  for (const LayerRecovery& layer : run.recovery.layers) {
    if (!layer.levels.empty()) facts["healthy in layer " + layer.layer] = std::to_string(layer.last);
  }
  std::size_t replaced = 0;
  for (const Remediation& one : remediations(run)) replaced += one.finished && facts.emplace("node " + one.node, "replaced").second;
  facts["nodes replaced"] = std::to_string(replaced);
  if (const Inventory* const inventory = run.last<Inventory>(); inventory != nullptr && inventory->subject == "after") {
    for (const auto& [name, uid] : inventory->objects) facts["object " + name] = "there";
  }
}

}  // namespace

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "core",
      .guarantees = {&record_complete,
                     &steady_state_before,
                     &faults_recorded,
                     &faults_made,
                     &faults_witnessed,
                     &faults_healed,
                     &blast_radius_kept,
                     &stayed_within_limits,
                     &subjects_recovered,
                     &recovery_within_limit,
                     &detected_in_time,
                     &decided_in_time,
                     &acted_in_time,
                     &converged_in_time,
                     &redundancy_back_in_time,
                     &redundancy_restored,
                     &whole_after_faults,
                     &steady_state_after,
                     &no_outage_without_cause,
                     &objects_as_expected,
                     &commands_succeed,
                     &same_end,
                     &downtime_within_limit,
                     &clients_served_again,
                     &no_acknowledged_write_lost,
                     &only_writes_since_snapshot_lost,
                     &linearizable,
                     &watches_complete,
                     &members_hold_same_data,
                     &etcd_members_listed,
                     &never_below_quorum,
                     &disruption_budget_kept,
                     &lost_nodes_serve_nothing,
                     &planes_respected,
                     &one_leader_acts,
                     &controllers_up,
                     &controllers_settle,
                     &controllers_rest,
                     &only_lease_holder_writes,
                     &no_hot_loop,
                     &no_forbidden_call,
                     &comes_to_rest,
                     &looks_succeed,
                     &api_writes_bounded,
                     &machine_requests_bounded,
                     &trouble_told,
                     &objects_preserved,
                     &bystanders_unharmed,
                     &no_traces_left,
                     &no_unknown_pod_runs,
                     &nothing_left_behind},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {power_off,          shut_down,          destroy_machine, reinstall_machine,   delete_node,        delete_pods,
                 fail_pods,          evict_pods,         kill_process,    stop_process,        kill_at_write,      stop_at_write,
                 kill_at_each_write, stop_at_each_write, disturb_calls,   partition,           packet_loss,        packet_delay,
                 packet_duplication, packet_reordering,  bandwidth,       change_etcd_release, disk_full,          config_disk_full,
                 slow_disk,          disk_failing,       disk_lost,       clock_jump,          process_clock_jump, skip_time,
                 dns_failure,        cpu_pressure,       memory_pressure, registry_away,       runtime_stopped,    quorum_lost,
                 machines_unlisted,  no_new_machines,    machines_late,   machines_locked,     machines_sold_out,  machines_unreliable,
                 drain_node,         scale_up,           command,         apply_objects,       patch_objects,      delete_objects},
      .add_end_facts = add_end_facts,
      .end_facts =
          {
              {"healthy in layer LAYER", "the number of healthy members of the layer"},
              {"node NAME", "`replaced`"},
              {"nodes replaced", "their number"},
          },
  };
  return described;
}

}  // namespace skidpad::suites::core
