/// @file own_rules.hpp
/// What `controllers.own` means for the rest of a scenario: the default of a target, contradictions, and whose calls go through a proxy.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// A fault that names a controller and no target hits its leader.
void aim_at_leaders(Scenario& scenario);

std::optional<Problem> check_own_controllers(const Scenario& scenario);

/// Whether this fault between a controller's calls targets the writes that the previous fault causes. Those writes come within
/// milliseconds.
bool meets_previous_fault(const Scenario& scenario, std::size_t index);
/// Whether this fault waits for a write that only the next step will cause. That step is then made first.
bool meets_next_step(const Scenario& scenario, std::size_t index);

/// True for the user's controllers; and for a bundled one with a fault between its calls, where the run makes a cluster with a real API
/// server.
bool calls_through_proxy(const RunPlan& plan, std::string_view process);

}  // namespace skidpad::scenario
