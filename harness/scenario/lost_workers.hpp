/// @file lost_workers.hpp
/// Nodes that a scenario loses for good, on a cluster whose machines are its owner's.
/// Promise: a machine is destroyed only if the run installs a healer for it. Otherwise it stays without power until the run ends, which the
/// cluster cannot tell apart. A reinstalled worker needs no healer: the provider itself creates it again.
#pragma once

#include "harness/scenario/fit_to_cluster.hpp"

namespace skidpad::scenario {

/// Workers that nobody would replace lose their power instead. Why that will not do; "" if it does, or none is destroyed.
std::string fit_lost_machines(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit);

/// Where nobody replaces nodes, what is asked is whether the workload gets over their loss. Why that cannot be asked; "" if it can, or none
/// is lost.
std::string do_without_lost_workers(Scenario& scenario, Fit& fit);
/// Instead of that, where the cluster's own controllers replace them: the limits that are about skidpad's healer go.
void leave_replacement_to_cluster(Scenario& scenario, Fit& fit);

}  // namespace skidpad::scenario
