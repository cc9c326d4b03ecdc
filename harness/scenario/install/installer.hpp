/// @file installer.hpp
/// Carries out a scenario's `install`: each entry in turn is applied and awaited.
/// Promise: it returns with RunContext::installed filled, or ends the run before any fault.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

Task<void> install_all(RunContext& run);

}  // namespace skidpad::scenario
