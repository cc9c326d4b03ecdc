/// @file fit_to_access.hpp
/// Scenarios on clusters that skidpad reaches only in part: some nodes have no shell, or the control plane is not on Nodes at all.
/// Promise: a scenario applies only if each fault can be made on every node that it may hit, and what is measured differently is reported.
#pragma once

#include "harness/scenario/planning/fit_to_cluster.hpp"

namespace skidpad::scenario {

/// Whether no node can be reached. Nothing is then sent to the address of a node or pod, which may mean another host on this network.
bool has_only_api(const cluster::ExistingCluster& cluster);

/// Why the scenario does not apply; "" if it does. Its topology is already the cluster's.
std::string fit_to_access(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit);

}  // namespace skidpad::scenario
