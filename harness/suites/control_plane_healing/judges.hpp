/// @file judges.hpp
/// The guarantees of the control-plane healer. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/control_plane_healing/timeline.hpp"

namespace skidpad::suites::control_plane_healing {

namespace guarantee {
extern const GuaranteeType control_plane_one_at_a_time, removal_keeps_quorum, leadership_moved_first, members_match_machines,
    control_plane_patient, control_plane_retries_limited, control_plane_in_order, refusals_explained, quorum_repair_safe,
    quorum_repair_keeps_newest;
}

Waiver survivor_damaged();

Waiver api_server_deleted();
Waiver control_plane_node_deleted();
Waiver loss_unconfirmed();
Waiver role_label_late();

/// Turns a rule about the timeline into a judge.
template <Findings (*rule)(const Timeline&)>
Findings on_timeline(const Observed& run) {
  const auto* const limits = run.last<ControlPlaneLimits>();
  if (limits == nullptr) return Findings().left_out();
  const Timeline timeline(run, *limits);
  if (timeline.last_list == nullptr) return Findings().cannot_tell("etcd's members were never listed");
  return rule(timeline);
}

}  // namespace skidpad::suites::control_plane_healing
