#include "harness/scenario/moved_topology.hpp"

#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/cluster/moving_planes.hpp"

namespace skidpad::scenario {

bool asks_for_move(const Fault& fault) { return fault.kind->touches == client::cluster_topologies.kind && fault.settings.has("to"); }

Topology topology_after(Topology topology, const Fault& fault) {
  if (!asks_for_move(fault)) return topology;
  const auto goal = client::topology_goal(cluster::topology_spec_of(fault.settings));
  if (!goal) return topology;
  topology.type = language::meaning(words(TopologyType{}), goal.value().type);
  topology.etcd = static_cast<std::uint32_t>(goal.value().etcd);
  topology.control_plane = static_cast<std::uint32_t>(goal.value().control_plane);
  topology.workers = static_cast<std::uint32_t>(goal.value().workers_given(topology.workers));
  return topology;
}

Topology largest_topology(const Scenario& it) {
  Topology largest = it.topology, now = it.topology;
  for (const Fault& fault : it.faults) {
    now = topology_after(std::move(now), fault);
    if (node_count(now) > node_count(largest)) largest = now;
  }
  return largest;
}

TimeSpan time_to_move(const Scenario& it) {
  if (std::ranges::none_of(it.faults, asks_for_move)) return {};
  const std::uint32_t nodes = std::min(node_count(largest_topology(it)), 100U);
  return parse_time_span(std::to_string(nodes) + "x toleration + " + std::to_string(60 * nodes) + "s").value.value();
}

std::optional<Problem> find_problem_with_moves(const Scenario& it) {
  if (!it.controllers.have(cluster::Duty::moves_planes)) return std::nullopt;
  const std::string word = cluster::word_for(cluster::Duty::moves_planes), path = "controllers." + word;
  if (it.topology.hosting == Hosting::self_hosted) {
    return Problem{path, "cannot move a self-hosted control plane; expected topology.hosting to be static_pods"};
  }
  Json spec = {{"type", language::to_word(it.topology.type)}, {"controlPlane", it.topology.control_plane}};
  if (Json policy = cluster::etcd_scale_policy_of(it.controllers.settings.at(word)); !policy.is_null()) {
    spec["etcdScalePolicy"] = std::move(policy);
  }
  if (it.topology.type == TopologyType::overlapping_planes && it.topology.etcd > it.topology.control_plane) spec["etcd"] = it.topology.etcd;
  if (const auto goal = client::topology_goal(spec); !goal) return Problem{path, "would be refused: " + goal.error().message};
  return std::nullopt;
}

}  // namespace skidpad::scenario
