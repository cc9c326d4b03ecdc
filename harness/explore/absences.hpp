/// @file absences.hpp
/// One node, or its kubelet or member of etcd, goes away at step after step of a controller, and comes back: whoever checks only at the
/// beginning takes the next step all the same. Promise: it is always the same one, so that no quorum is lost to these faults alone, and
/// each time too briefly for a node healer to give it up.
#pragma once

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

/// They follow the scenario's last fault. None without steps, or where the cluster can spare nobody.
/// @param steps  see last_steps_of()
std::vector<scenario::Fault> draw_absences(const scenario::Scenario& scenario, const std::vector<std::string>& steps,
                                           const TimerValue& timer_value, runtime::Random& random);

}  // namespace skidpad::explore
