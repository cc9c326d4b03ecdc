/// @file redfish_watcher.hpp
/// Serves Redfish to the cluster's pods while a run lasts, and gives them its address and a password that is drawn for the run.
/// Promise: it reaches the machine provider with the controllers' token, so resets are recorded as theirs and no fault can be injected
/// through it.
#pragma once

#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

std::unique_ptr<Watcher> make_redfish_watcher(RunContext& run);

}  // namespace skidpad::scenario
