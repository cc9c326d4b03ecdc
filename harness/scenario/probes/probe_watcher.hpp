/// @file probe_watcher.hpp
/// Sends the probes of the user's own services: all probes that are not basic (probe_checks.hpp).
/// Promise: each probe is a condition of the steady state, whatever other conditions are listed. It is recorded from its first success on,
/// so a slow start is not downtime.
#pragma once

#include "harness/scenario/running/watcher.hpp"

namespace skidpad::scenario {

std::unique_ptr<Watcher> make_probe_watcher(RunContext& run);

}  // namespace skidpad::scenario
