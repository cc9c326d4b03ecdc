/// @file absences.hpp
/// Takes one node, or its kubelet or etcd member, down at successive steps of a controller, and brings it back each time. A controller that
/// checks health only at the beginning takes its next step regardless.
/// Promise: the target is always the same, so these faults alone never cost a quorum. Each outage is too short for a node healer to give
/// the node up.
#pragma once

#include "harness/explore/side_faults.hpp"

namespace skidpad::explore {

/// The faults follow the scenario's last fault. Empty if there are no steps, or if the cluster can spare no node.
/// @param steps  see last_steps_of()
std::vector<scenario::Fault> draw_absences(const scenario::Scenario& scenario, const std::vector<std::string>& steps,
                                           const TimerValue& timer_value, runtime::Random& random);

}  // namespace skidpad::explore
