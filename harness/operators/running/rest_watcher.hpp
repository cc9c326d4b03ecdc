/// @file rest_watcher.hpp
/// Waits after each step until the cluster is at rest. In a trial it also injects the disturbances, and records the objects at each rest.
#pragma once

#include "harness/scenario/rest/rest_watch.hpp"

namespace skidpad::operators {

/// It must come after the watcher of the user's controllers, whose proxies it has to outlive.
std::unique_ptr<scenario::RestWatch> make_rest_watcher(scenario::RunContext& run, scenario::SteadyStateWatch& steady_state);

}  // namespace skidpad::operators
