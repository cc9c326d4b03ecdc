/// @file data_watcher.hpp
/// Runs the scenario's `data`: sets the store up, proves before any fault that its commands work, writes throughout, and reads at the end.
#pragma once

#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

/// It does nothing if the scenario has no `data`.
std::unique_ptr<Watcher> make_data_watcher(RunContext& run);

}  // namespace skidpad::scenario
