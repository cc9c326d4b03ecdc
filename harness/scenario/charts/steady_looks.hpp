/// @file steady_looks.hpp
/// Records the disruption budgets and the replicas of the installed objects, for the guarantees that need them.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// An installed autoscaler first acts after its sync period. Until then, its workload does not have the size that it will have in use.
/// @return  such as "Deployment shop/web asks for 1 pod"; "" if there is none
std::string first_unscaled_workload(const RunContext& run);

/// Call this in the steady state. Ends the run if a drain could only wait until its deadline.
Task<void> look_at_installed(RunContext& run);

}  // namespace skidpad::scenario
