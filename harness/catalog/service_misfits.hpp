/// @file service_misfits.hpp
/// Flaws in a service's image, keys and timers, which no run would show: the cluster runs its own programs, and ignores unknown keys. Pure.
#pragma once

#include "harness/catalog/service_planner.hpp"

namespace skidpad::catalog {

/// Call this after all services are planned. Timers that a component refuses are removed from its flags.
void find_misfits(std::vector<ServiceDraft>& drafts, Blueprint& blueprint);

}  // namespace skidpad::catalog
