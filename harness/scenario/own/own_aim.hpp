/// @file own_aim.hpp
/// The pods and nodes that `target: NAME_leader` and `process: NAME` mean for a controller of `controllers.own`.
#pragma once

#include "harness/scenario/selectors/aimer.hpp"

namespace skidpad::scenario {

/// Without a Lease, the leader is the first Ready pod. Errors: not_found.
runtime::Result<Aim> aim_at_leader(const std::string& controller, const Situation& situation);
/// The controller's pods among the aim's pods or, if there are none, its pods on the aim's nodes. Errors: not_found.
runtime::Result<Aim> narrow_to_controller(Aim aim, const std::string& controller, const Situation& situation);

}  // namespace skidpad::scenario
