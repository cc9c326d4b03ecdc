/// @file unfit_guarantees.hpp
/// The guarantees that a scenario can no longer expect once it has more faults than its author wrote.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// Whether the guarantee holds only while controllers are undisturbed.
bool needs_peace(std::string_view guarantee);
/// Whether the guarantee holds only for the scenario's exact faults.
bool is_about_the_end(std::string_view guarantee);

/// Removes the unfit guarantees from the scenario's expectations, but leaves it at least one guarantee.
void expect_no(scenario::Scenario& scenario, bool (*is_unfit)(std::string_view guarantee));

}  // namespace skidpad::explore
