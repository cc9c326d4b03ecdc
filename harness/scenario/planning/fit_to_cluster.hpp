/// @file fit_to_cluster.hpp
/// Adapts a scenario to an existing cluster. The real cluster overrides the scenario's description of it, and what the scenario tests stays
/// the same.
/// Promise: nothing is dropped silently. If the scenario cannot be tested on that cluster, the reason is given, and every check that is
/// left out is listed.
#pragma once

#include "harness/cluster/existing_cluster.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

struct Fit {
  std::string misfit;  ///< why the scenario does not apply to this cluster; "" if it does
  std::vector<std::string> left_out;  ///< what is not judged here, one line each
  std::uint32_t nodes_given_up = 0;  ///< nodes that stay without power, and that nothing is known to replace
};

Fit fit_to_cluster(Scenario& scenario, const cluster::ExistingCluster& cluster);

}  // namespace skidpad::scenario
