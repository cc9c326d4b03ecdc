/// @file judges.hpp
/// The guarantees of any cluster. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::suites::core {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType record_complete, steady_state_before, faults_recorded, faults_made, faults_witnessed, faults_healed,
    blast_radius_kept, stayed_within_limits, subjects_recovered, recovery_within_limit, detected_in_time, decided_in_time, acted_in_time,
    converged_in_time, redundancy_back_in_time, redundancy_restored, whole_after_faults, steady_state_after, no_outage_without_cause,
    objects_as_expected, commands_succeed, same_end, downtime_within_limit, clients_served_again, no_acknowledged_write_lost,
    only_writes_since_snapshot_lost, linearizable, watches_complete, members_hold_same_data, etcd_members_listed, never_below_quorum,
    disruption_budget_kept, lost_nodes_serve_nothing, planes_respected, one_leader_acts, controllers_up, controllers_settle,
    controllers_rest, looks_succeed, api_writes_bounded, machine_requests_bounded, trouble_told, objects_preserved, bystanders_unharmed,
    no_traces_left, no_unknown_pod_runs, nothing_left_behind;
}

std::vector<Waiver> waivers();
/// Parts of the core's list of waivers.
std::vector<Waiver> subject_waivers();
std::vector<Waiver> controller_waivers();

/// For GuaranteeType::untested: why the run's writes say nothing about its faults; "" if they do.
std::string no_write_near_a_fault(const JudgedRun& run);

}  // namespace skidpad::suites::core
