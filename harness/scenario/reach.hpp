/// @file reach.hpp
/// Which nodes a scenario's faults may touch, as far as its topology shows before the cluster exists.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

using fault::NodeSet;

/// Nodes are numbered: control-plane nodes, then (when separated) etcd nodes, then workers.
NodeSet nodes_with(const Topology& topology, Role role);

/// Which nodes a target may mean, and how many of them it takes.
struct Reach {
  NodeSet pool;
  std::uint32_t count = 0;
};

/// Empty for `same_as`, and for an index that the topology lacks.
/// @param managed  members of the managed etcd cluster
Reach reach(const Topology& topology, const Target& target, std::uint32_t managed = 7);

inline bool means_managed_etcd(const Target& target) {
  return target.choice >= Target::Choice::managed_etcd_leader && target.choice <= Target::Choice::managed_etcd_all;
}

/// The most distinct nodes that the faults may touch: draws from one pool add up until the pool is used up.
std::uint32_t nodes_touched_max(const Scenario& it);

/// The blast radius that just covers the faults.
BlastRadius radius_of_faults(const Scenario& it);

}  // namespace skidpad::scenario
