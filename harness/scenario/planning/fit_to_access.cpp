#include "harness/scenario/planning/fit_to_access.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/selectors/selection.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::scenario {
namespace {

bool changes_only_objects(const Fault& fault) { return !fault.kind->needs && !fault.kind->touches.empty(); }

Target every_node() {
  Target target;
  target.choice = Target::Choice::all_nodes;
  return target;
}

/// The fault's target, and the other end of the links that it disturbs, with `same_as` followed.
std::vector<Target> ends_of(const Scenario& scenario, const Fault& fault) {
  std::vector<Target> ends{fault.target};
  if (fault.kind->takes_links) ends.push_back(fault.from.value_or(every_node()));
  for (Target& end : ends) {
    while (end.choice == Target::Choice::same_as) {
      end = std::ranges::find_if(scenario.faults, [&end](const Fault& earlier) { return earlier.name == end.fault; })->target;
    }
  }
  return ends;
}

/// "" if all can be reached.
std::string first_without_access(const NodeSet& nodes, const cluster::ExistingCluster& cluster) {
  const std::vector<cluster::NodePlan>& planned = cluster.assets.plan.nodes;
  for (const std::uint32_t index : nodes) {
    if (index < planned.size() && cluster.nodes_without_access.contains(planned[index].name)) return planned[index].name;
  }
  return "";
}

std::string lacks_access(const Scenario& scenario, const Fault& fault, const cluster::ExistingCluster& cluster) {
  if (fault.kind->is_step) return "";
  const std::string subject = "fault " + std::string(fault.kind->word);
  for (const Target& end : ends_of(scenario, fault)) {
    const NodeSet pool = is_placed_by_cluster(end) ? nodes_within_radius(scenario) : reach(scenario.topology, end).pool;
    const bool means_control_plane =
        end.choice == Target::Choice::all_nodes || (pool.empty() && (end.choice != Target::Choice::indexed || end.role != Role::worker));
    if (scenario.topology.control_plane == 0 && means_control_plane) {
      return subject + " involves the control plane, which does not run on this cluster's nodes";
    }
    if (changes_only_objects(fault) || fault.runs_commands() || fault.kind->needs == driver::Capability::owner_upgrade) continue;
    if (has_only_api(cluster)) return subject + " needs access to the nodes or to etcd, and skidpad reaches only the API";
    if (const std::string node = first_without_access(pool, cluster); !node.empty()) {
      return subject + " may need access to " + node + ", which the inventory does not give";
    }
  }
  return "";
}

/// Handles the controllers whose judging needs access to the workers' machines.
std::string do_without_workers_machines(Scenario& scenario, Fit& fit) {
  if (scenario.controllers.managed_etcd()) return "the scenario is about etcd members on the workers, and skidpad has no access to them";
  const auto repair = scenario.controllers.node_repair();
  if (scenario.expect.nodes_replaced > 0U || (repair && !repair->acts)) {
    return "the scenario is about the replacement of machines, and skidpad has no access to them";
  }
  scenario.expect.nodes_replaced.reset();
  if (scenario.controllers.settings.erase(cluster::word_for(cluster::Duty::replaces_nodes)) > 0) {
    fit.left_out.emplace_back("whether machines are replaced: skidpad has no access to them");
  }
  return "";
}

}  // namespace

bool has_only_api(const cluster::ExistingCluster& cluster) {
  return !cluster.nodes_without_access.empty() && cluster.nodes_without_access.size() == cluster.assets.plan.nodes.size();
}

std::string fit_to_access(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  Topology& topology = scenario.topology;
  if (topology.control_plane == 0) topology.type = TopologyType::separated_planes;
  else if (topology.etcd == 0 && topology.type == TopologyType::separated_planes) topology.type = TopologyType::overlapping_planes;
  for (const Fault& fault : scenario.faults) {
    if (std::string why = lacks_access(scenario, fault, cluster); !why.empty()) return why;
  }
  if (!cluster.lacks_etcd.empty() && std::ranges::any_of(scenario.faults, changes_only_objects)) {
    fit.left_out.emplace_back("etcd as a witness: changes to objects are confirmed by reading them again from the API");
  }
  if (cluster.nodes_without_access.empty()) return "";
  for (const cluster::Addon* controller : cluster::addons()) {
    const std::string word(controller->word);
    const bool needs_machines = controller->needs != cluster::AddonNeed::api && word != cluster::word_for(cluster::Duty::replaces_nodes);
    if (needs_machines && scenario.controllers.runs(word)) {
      return "the controller " + word + " needs the machines, and skidpad has no access to " + *cluster.nodes_without_access.begin();
    }
  }
  fit.left_out.emplace_back("what is left behind on nodes without access: only their Node objects are compared");
  if (std::erase(scenario.expect.guarantees, suites::core::guarantee::no_unknown_pod_runs.name) > 0) {
    fit.left_out.emplace_back("no_unknown_pod_runs: it needs access to every node");
  }
  if (has_only_api(cluster) && std::ranges::any_of(scenario.workload.deployments,
                                                   [](const WorkloadDeployment& deployment) { return deployment.service.has_value(); })) {
    fit.left_out.emplace_back(
        "node ports: Services are probed through the API server's proxy, so only requests `from: pod` pass kube-proxy");
  }
  return first_without_access(nodes_with(topology, Role::worker), cluster).empty() ? "" : do_without_workers_machines(scenario, fit);
}

}  // namespace skidpad::scenario
