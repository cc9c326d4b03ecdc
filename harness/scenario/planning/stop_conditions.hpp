/// @file stop_conditions.hpp
/// The conditions that end a run early: those of the scenario, and those that the administrator of an existing cluster sets in the
/// inventory.
#pragma once

#include "harness/client/stop_conditions.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// The stricter value of the two sources, for each condition.
client::StopConditions stop_conditions_of(const RunPlan& plan);
/// A minimum that even the healthy cluster does not reach would end every run.
std::optional<Problem> check_stop_conditions(const Scenario& scenario);

}  // namespace skidpad::scenario
