/// @file own_aim.hpp
/// The pods and nodes that `target: NAME_leader` and `process: NAME` mean for a controller of `controllers.own`.
#pragma once

#include "harness/scenario/selectors/aimer.hpp"

namespace skidpad::scenario {

/// Without a Lease, it is the first Ready pod. Errors: not_found.
runtime::Result<Aim> aim_at_leader(const std::string& controller, const Situation& situation);
/// The controller's pods among those of the aim; if it has none there, those on the aim's nodes. Errors: not_found.
runtime::Result<Aim> narrow_to_controller(Aim aim, const std::string& controller, const Situation& situation);

}  // namespace skidpad::scenario
