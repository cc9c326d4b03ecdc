/// @file unfit_guarantees.hpp
/// What a scenario can no longer expect once more happens in it than its author wrote.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// It holds only while controllers are left in peace.
bool needs_peace(std::string_view guarantee);
/// It holds only for the very faults that a scenario has.
bool is_about_the_end(std::string_view guarantee);

/// Takes them out of what the scenario asks for, and leaves it something to expect.
void expect_no(scenario::Scenario& scenario, bool (*is_unfit)(std::string_view guarantee));

}  // namespace skidpad::explore
