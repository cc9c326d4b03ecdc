/// @file fit_to_cluster.hpp
/// A scenario on a cluster that was there before: what it says of the cluster gives way to what there is, and its question stays the same.
/// Promise: what cannot be asked of that cluster is a reason, and what is not asked of it is named; nothing is dropped in silence.
#pragma once

#include "harness/cluster/existing_cluster.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

struct Fit {
  std::string misfit;                 ///< why the scenario says nothing of this cluster; "" if it does
  std::vector<std::string> left_out;  ///< what is not judged here, one line each
  std::uint32_t nodes_given_up = 0;   ///< that stay without power, and that nobody is known to replace
};

Fit fit_to_cluster(Scenario& scenario, const cluster::ExistingCluster& cluster);

}  // namespace skidpad::scenario
