/// @file workload_registry.hpp
/// A scenario cannot know where the workload's image comes from, and names registry.k8s.io. Restarting the workload without that registry
/// proves nothing.
#pragma once

#include "harness/scenario/fit_to_cluster.hpp"

namespace skidpad::scenario {

/// In a scenario that hits only the workload's processes, hides the registry of its image in place of registry.k8s.io. Other registries
/// stay as named.
/// @return  why the scenario does not apply; "" if it does
std::string hide_workload_registry(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit);

}  // namespace skidpad::scenario
