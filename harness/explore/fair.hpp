/// @file fair.hpp
/// Decides which variations of a scenario a correct cluster must recover from. After the others, its controllers are right to give up.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// @param base  the scenario that was varied; everything in it is assumed to be fair
bool is_fair(const scenario::Scenario& variation, const scenario::Scenario& base);

/// The same for one more mishap. @param is_after_faults  see CallPlace
bool is_fair(const scenario::Mishap& mishap, bool is_after_faults, const scenario::Scenario& base);

}  // namespace skidpad::explore
