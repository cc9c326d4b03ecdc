/// @file steady_looks.hpp
/// Records the disruption budgets and the replicas of what is installed, for the guarantees that ask.
#pragma once

#include "harness/scenario/run_context.hpp"

namespace skidpad::scenario {

/// In the steady state. Ends the run if a drain would only wait for its deadline.
Task<void> look_at_installed(RunContext& run);

}  // namespace skidpad::scenario
