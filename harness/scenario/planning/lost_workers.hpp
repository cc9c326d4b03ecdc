/// @file lost_workers.hpp
/// Handles the nodes that a scenario loses permanently, on a cluster whose machines belong to its administrator.
/// Promise: a machine is destroyed only if the run installs a healer for it. Otherwise it stays without power until the run ends, which
/// looks the same to the cluster. A reinstalled worker needs no healer: the provider itself creates it again.
#pragma once

#include "harness/scenario/planning/fit_to_cluster.hpp"

namespace skidpad::scenario {

/// Powers off workers instead of destroying them if nothing would replace them. Returns why the scenario does not apply; "" if it does, or
/// if no machine is destroyed.
std::string fit_lost_machines(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit);

/// Where nothing replaces nodes, the scenario instead tests whether the workload survives their loss. Returns why that cannot be tested; ""
/// if it can, or if no node is lost.
std::string do_without_lost_workers(Scenario& scenario, Fit& fit);
/// The alternative for a cluster whose own controllers replace the nodes: drops the limits that are about skidpad's healer.
void leave_replacement_to_cluster(Scenario& scenario, Fit& fit);

}  // namespace skidpad::scenario
