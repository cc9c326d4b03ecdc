#include "harness/check/guarantee_type.hpp"

#include "harness/check/added_etcd.hpp"
#include "harness/check/api_writes.hpp"
#include "harness/check/backup_schedule.hpp"
#include "harness/check/backups_kept.hpp"
#include "harness/check/bootstrapper_drills.hpp"
#include "harness/check/bystanders.hpp"
#include "harness/check/certificates.hpp"
#include "harness/check/checkpoints.hpp"
#include "harness/check/control_plane.hpp"
#include "harness/check/controllers_up.hpp"
#include "harness/check/dark_zone.hpp"
#include "harness/check/data_audit.hpp"
#include "harness/check/defragmentation.hpp"
#include "harness/check/disruption_budget.hpp"
#include "harness/check/drained_first.hpp"
#include "harness/check/etcd_data.hpp"
#include "harness/check/etcd_handover.hpp"
#include "harness/check/etcd_member_lists.hpp"
#include "harness/check/etcd_membership.hpp"
#include "harness/check/etcd_upgrade_order.hpp"
#include "harness/check/etcd_whole.hpp"
#include "harness/check/needless_recovery.hpp"
#include "harness/check/etcd_prompt.hpp"
#include "harness/check/failed_looks.hpp"
#include "harness/check/faults_made.hpp"
#include "harness/check/healer_account.hpp"
#include "harness/check/healer_persistent.hpp"
#include "harness/check/healer_prompt.hpp"
#include "harness/check/inventory.hpp"
#include "harness/check/linearizability.hpp"
#include "harness/check/lost_nodes.hpp"
#include "harness/check/machine_requests.hpp"
#include "harness/check/machines.hpp"
#include "harness/check/managed_etcd.hpp"
#include "harness/check/members_cleared.hpp"
#include "harness/check/moves.hpp"
#include "harness/check/one_leader.hpp"
#include "harness/check/operator_account.hpp"
#include "harness/check/operator_conduct.hpp"
#include "harness/check/owner_heeded.hpp"
#include "harness/check/pivot.hpp"
#include "harness/check/placement.hpp"
#include "harness/check/probes.hpp"
#include "harness/check/quorum.hpp"
#include "harness/check/recovery_limits.hpp"
#include "harness/check/release_conduct.hpp"
#include "harness/check/release_order.hpp"
#include "harness/check/release_status.hpp"
#include "harness/check/remediation.hpp"
#include "harness/check/rescues.hpp"
#include "harness/check/rest.hpp"
#include "harness/check/run_end.hpp"
#include "harness/check/secret_files.hpp"
#include "harness/check/settling.hpp"
#include "harness/check/same_end.hpp"
#include "harness/check/single_backup.hpp"
#include "harness/check/stale_backups.hpp"
#include "harness/check/steady_state.hpp"
#include "harness/check/stop_conditions.hpp"
#include "harness/check/traces.hpp"
#include "harness/check/unknown_pods.hpp"
#include "harness/check/watches.hpp"
#include "harness/check/whole_after_faults.hpp"
#include "harness/check/upgrade_care.hpp"
#include "harness/check/upgrade_completes.hpp"
#include "harness/check/upgrade_patience.hpp"
#include "harness/check/workload_spread.hpp"
#include "harness/check/writes.hpp"

namespace skidpad::check {

std::span<const GuaranteeType* const> guarantee_types() {
  using namespace guarantee;
  static constexpr const GuaranteeType* types[] = {
      &record_complete,
      &steady_state_before,
      &faults_recorded,
      &faults_made,
      &faults_witnessed,
      &faults_healed,
      &blast_radius_kept,
      &stayed_within_limits,
      &recovery_within_limit,
      &detected_in_time,
      &decided_in_time,
      &acted_in_time,
      &converged_in_time,
      &redundancy_back_in_time,
      &redundancy_restored,
      &whole_after_faults,
      &steady_state_after,
      &same_end,
      &downtime_within_limit,
      &no_acknowledged_write_lost,
      &linearizable,
      &watches_complete,
      &members_hold_same_data,
      &etcd_members_listed,
      &one_remediation_at_a_time,
      &fuse_respected,
      &healer_patient,
      &healer_persistent,
      &healer_prompt,
      &replaced_nodes_cleared,
      &drained_before_replaced,
      &machine_gone_first,
      &urgent_replaced_first,
      &fuse_told,
      &healer_metrics_exact,
      &nodes_replaced_exactly,
      &owner_heeded,
      &machines_match_nodes,
      &disruption_budget_kept,
      &dark_zone_left_alone,
      &workload_spread,
      &moves_bounded,
      &lost_nodes_serve_nothing,
      &never_below_quorum,
      &no_healthy_voter_removed,
      &only_writes_since_snapshot_lost,
      &etcd_changed_one_by_one,
      &no_needless_recovery,
      &etcd_status_truthful,
      &etcd_status_exact,
      &recovery_grace_kept,
      &old_cluster_ended,
      &left_alone_without_quorum,
      &left_alone_while_paused,
      &upgrade_in_order,
      &backups_kept,
      &backups_on_time,
      &backups_current,
      &etcd_revisions_rise,
      &restores_finish,
      &etcd_whole_in_time,
      &etcd_prompt,
      &added_etcd_serves,
      &single_backup_taken,
      &etcd_defragmented,
      &etcd_old_data_kept,
      &etcd_members_cleared,
      &etcd_changes_told,
      &etcd_metrics_exact,
      &releases_in_order,
      &release_status_truthful,
      &upgrades_whole,
      &upgrades_patient,
      &upgrades_careful,
      &upgrade_completes,
      &upgrade_taken_back,
      &only_differences_exchanged,
      &api_served_through_upgrades,
      &component_settings_kept,
      &one_leader_acts,
      &controllers_up,
      &controllers_settle,
      &controllers_rest,
      &looks_succeed,
      &api_writes_bounded,
      &machine_requests_bounded,
      &trouble_told,
      &objects_preserved,
      &bystanders_unharmed,
      &no_traces_left,
      &no_unknown_pod_runs,
      &checkpoints_settled,
      &bootstrapped,
      &pivoted_when_ready,
      &no_double_control_plane,
      &planes_respected,
      &secrets_private,
      &checkpoints_follow,
      &rescues_patient,
      &etcd_handed_over,
      &certificates_renewed,
      &bootstrapper_exact,
      &nothing_left_behind,
  };
  return types;
}

}  // namespace skidpad::check
