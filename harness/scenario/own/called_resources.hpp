/// @file called_resources.hpp
/// Refuses a fault whose `calls` name a resource that the cluster does not serve: it would hit nothing, and the run would pass.
/// Promise: the API is asked only about resources that are neither built in nor those of a bundled controller.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Checks the faults from `first` up to the next step, which may define further resources.
Task<void> check_called_resources(const RunContext& run, std::size_t first);

}  // namespace skidpad::scenario
