/// @file secret_watcher.hpp
/// Learns the values of the Secrets that appear during a run, such as a password that an operator generates, for RunOptions::hide_secret.
/// Limits: on an existing cluster, only in the namespaces into which the scenario installs.
#pragma once

#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

std::unique_ptr<Watcher> make_secret_watcher(RunContext& run);

}  // namespace skidpad::scenario
