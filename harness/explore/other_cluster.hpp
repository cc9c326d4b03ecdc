/// @file other_cluster.hpp
/// The same faults on another cluster, drawn at random: more or fewer nodes, other settings of its controllers and its etcd, another load.
/// Promise: the result is a valid scenario with the same faults, except that a randomly chosen worker may become a specific one.
#pragma once

#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct ClusterChange {
  /// Returns a human-readable description of the change; "" if it does not fit the scenario.
  std::string (*change)(scenario::Scenario& scenario, runtime::Random& random);
  runtime::Ratio simulated, real;  ///< how often it is tried
};

struct OtherCluster {
  scenario::Scenario scenario;
  std::vector<std::string> changes;  ///< human-readable: "with 7 workers"
};

/// @param is_simulated  if false, etcd is the real one, and is itself under test
OtherCluster draw_other_cluster(scenario::Scenario scenario, bool is_simulated, runtime::Random& random);

/// Uses a single node for etcd and the control plane, if the scenario needs no more. A run then costs half as much, and anything that stops
/// the API server is an outage.
OtherCluster small_cluster(scenario::Scenario scenario);

/// Whether the scenario's first faults are injected while its cluster is created. Only another cluster can vary such faults.
bool hits_creation(const scenario::Scenario& scenario);

}  // namespace skidpad::explore
