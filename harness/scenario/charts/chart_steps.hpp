/// @file chart_steps.hpp
/// Helm's commands as kinds of steps, and the checks on them when a scenario is loaded.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::fault::types {

FaultType helm_upgrade();
FaultType helm_rollback();
FaultType helm_test();
FaultType helm_uninstall();

}  // namespace skidpad::fault::types

namespace skidpad::scenario {

/// "faults[2]"
std::string step_field(std::size_t index);

/// The entry of `install` whose release a Helm step refers to; none if that is ambiguous.
std::optional<std::size_t> entry_of_step(const Scenario& scenario, const Fault& step);
bool has_helm_steps(const Scenario& scenario, std::size_t entry);
/// Why skidpad itself applies the rendered objects of an entry's chart, even outside the simulator; "" if Helm installs the chart.
std::string why_chart_is_rendered(const Scenario& scenario, std::size_t entry);

std::optional<Problem> find_chart_problem(const Scenario& scenario);

}  // namespace skidpad::scenario
