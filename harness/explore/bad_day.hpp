/// @file bad_day.hpp
/// All that controllers depend on fails now and then, at the same time and all through a repair, so that one run comes to many of their error paths.
/// Promise: none of it keeps a sound controller from getting on, and all of it ends by itself.
#pragma once

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

/// Each follows the one before at once. None where the scenario has nobody who could have a bad day.
std::vector<scenario::Fault> draw_bad_day(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random);

}  // namespace skidpad::explore
