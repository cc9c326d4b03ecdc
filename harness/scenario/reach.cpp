#include "harness/scenario/reach.hpp"

#include <algorithm>

#include "harness/scenario/moved_topology.hpp"

namespace skidpad::scenario {

NodeSet nodes_with(const Topology& topology, Role role) {
  std::uint32_t begin = 0;
  if (role == Role::worker && topology.workers == 0 && topology.type == TopologyType::overlapping_planes) {
    role = Role::control_plane;  // these nodes run the workload
  }
  if (topology.type == TopologyType::separated_planes && role != Role::control_plane) begin += topology.control_plane;
  if (topology.type == TopologyType::separated_planes && role == Role::worker) begin += topology.etcd;
  if (topology.type == TopologyType::overlapping_planes && role == Role::worker) begin += std::max(topology.control_plane, topology.etcd);
  NodeSet nodes;
  for (std::uint32_t i = 0; i < node_count(topology, role); ++i) nodes.insert(begin + i);
  return nodes;
}

Reach reach(const Topology& topology, const Target& target, std::uint32_t managed) {
  using Choice = Target::Choice;
  const auto some_of = [&](Role role, std::uint32_t count) { return Reach{nodes_with(topology, role), count}; };
  const std::uint32_t tolerated = (topology.etcd - 1) / 2;
  switch (target.choice) {
    case Choice::one: return some_of(target.role, target.count);
    case Choice::all: return some_of(target.role, node_count(topology, target.role));
    case Choice::indexed: {
      const NodeSet nodes = nodes_with(topology, target.role);
      if (target.index >= nodes.size()) return {};
      return Reach{{*std::next(nodes.begin(), target.index)}, 1};
    }
    case Choice::etcd_leader:
    case Choice::etcd_follower: return some_of(Role::etcd, 1);
    case Choice::etcd_minority: return some_of(Role::etcd, tolerated);
    case Choice::etcd_majority: return some_of(Role::etcd, tolerated + 1);
    case Choice::lease_holder: return some_of(Role::control_plane, 1);
    case Choice::worker_with_workload:
    case Choice::new_worker: return some_of(Role::worker, 1);
    case Choice::managed_etcd_leader:
    case Choice::managed_etcd_follower: return some_of(Role::worker, 1);
    case Choice::managed_etcd_minority: return some_of(Role::worker, (managed - 1) / 2);
    case Choice::managed_etcd_majority: return some_of(Role::worker, (managed - 1) / 2 + 1);
    case Choice::managed_etcd_all: return some_of(Role::worker, managed);
    case Choice::any_node:
    case Choice::own_leader:
    case Choice::selected:
    case Choice::all_nodes: {
      Reach everything;
      for (std::uint32_t node = 0; node < node_count(topology); ++node) everything.pool.insert(node);
      everything.count = target.choice == Choice::any_node || target.choice == Choice::own_leader
                             ? 1
                             : std::min(target.selection.count.value_or(UINT32_MAX), node_count(topology));
      return everything;
    }
    case Choice::same_as:
    case Choice::none: break;
  }
  return {};
}

std::uint32_t nodes_touched_max(const Scenario& it) {
  std::map<NodeSet, std::uint32_t> by_pool;
  NodeSet together;
  const Topology topology = largest_topology(it);
  for (const Fault& fault : it.faults) {
    if (fault.target.choice == Target::Choice::same_as || fault.skips_time()) continue;
    const Reach touched = reach(topology, fault.target, it.controllers.managed_etcd() ? it.controllers.managed_etcd()->size : 7);
    by_pool[touched.pool] += touched.count;
    together.insert(touched.pool.begin(), touched.pool.end());
  }
  std::uint32_t total = 0;
  for (const auto& [pool, count] : by_pool) total += std::min(count, static_cast<std::uint32_t>(pool.size()));
  return std::min(total, static_cast<std::uint32_t>(together.size()));
}

BlastRadius radius_of_faults(const Scenario& it) {
  const Topology topology = largest_topology(it);
  NodeSet touched;
  std::set<std::string> objects;
  for (const Fault& fault : it.faults) {
    if (!fault.skips_time()) touched.merge(reach(topology, fault.target).pool);
    if (!fault.kind->touches.empty()) objects.emplace(fault.kind->touches);
  }
  BlastRadius radius{.nodes = std::max(nodes_touched_max(it), 1U), .objects = {objects.begin(), objects.end()}};
  for (const Role role : {Role::control_plane, Role::etcd, Role::worker}) {
    if (std::ranges::any_of(nodes_with(topology, role), [&](std::uint32_t node) { return touched.contains(node); })) {
      radius.roles.push_back(role);
    }
  }
  if (radius.roles.empty()) radius.roles = {Role::worker};  // the language has no empty radius
  return radius;
}

}  // namespace skidpad::scenario
