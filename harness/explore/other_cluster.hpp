/// @file other_cluster.hpp
/// The same faults on another cluster, drawn at random: more or fewer nodes, other settings of its controllers and its etcd, another load.
/// Promise: what comes out is a sensible scenario, with the faults of the one that went in; only a worker that was to be drawn may be
/// named.
#pragma once

#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct ClusterChange {
  /// Returns what it has done, for people; "" where it does not fit.
  std::string (*change)(scenario::Scenario& scenario, runtime::Random& random);
  runtime::Ratio simulated, real;  ///< how often it is tried
};

struct OtherCluster {
  scenario::Scenario scenario;
  std::vector<std::string> changes;  ///< for people: "with 7 workers"
};

/// @param is_simulated  otherwise etcd is the real one, and on trial itself
OtherCluster draw_other_cluster(scenario::Scenario scenario, bool is_simulated, runtime::Random& random);

/// With one node for etcd and the control plane, where the scenario does without more: a run costs half as much, and whatever ends the API
/// server is an outage.
OtherCluster small_cluster(scenario::Scenario scenario);

/// Its first faults are made with its cluster, so that only another cluster can vary them.
bool hits_creation(const scenario::Scenario& scenario);

}  // namespace skidpad::explore
