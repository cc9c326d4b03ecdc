/// @file workload_registry.hpp
/// A scenario cannot know which registry the workload's image comes from, so it names registry.k8s.io. If the image comes from elsewhere,
/// restarting the workload with that registry blocked proves nothing.
#pragma once

#include "harness/scenario/planning/fit_to_cluster.hpp"

namespace skidpad::scenario {

/// In a scenario that hits only the workload's processes, hides the registry of its image in place of registry.k8s.io. Other registries
/// stay as named.
/// @return  why the scenario does not apply; "" if it does
std::string hide_workload_registry(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit);

}  // namespace skidpad::scenario
