/// @file planned_releases.hpp
/// The Kubernetes releases that a run starts with and can upgrade to. Whatever the scenario leaves open is decided here, once.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// Sets plan.release and plan.releases, and substitutes versions where faults say "next", "previous" or a flaw. Returns why the run cannot
/// have what the scenario asks for; "" if it can.
std::string find_releases(RunPlan& plan);

}  // namespace skidpad::scenario
