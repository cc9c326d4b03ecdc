#include "harness/scenario/planning/lost_workers.hpp"

#include <algorithm>

#include "harness/cluster/addon.hpp"
#include "harness/scenario/objects/planned_objects.hpp"

namespace skidpad::scenario {
namespace {

bool loses_power_for_good(const Fault& fault) { return fault.effects().has(history::Effect::power_lost) && !fault.duration; }

void keep_workers_machines(Scenario& scenario, Fit& fit) {
  bool kept = false;
  for (Fault& fault : scenario.faults) {
    if (!fault.effects().has(history::Effect::machine_gone)) continue;
    fault.kind = fault_kind("power_off");
    fault.settings = default_settings(fault.kind->keys);
    kept = true;
  }
  if (kept) fit.left_out.emplace_back("no machine is destroyed: it stays without power until the run ends");
}

/// A healer that was there before does not know this run's machine provider.
bool gets_healer(const Scenario& scenario, const cluster::ExistingCluster& cluster, cluster::Duty duty) {
  return cluster.makes_machines && scenario.controllers.have(duty) && !cluster.spec.controllers.contains(cluster::word_for(duty));
}

}  // namespace

std::string fit_lost_machines(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  if (hits_workers_alone(scenario)) {
    if (!gets_healer(scenario, cluster, cluster::Duty::replaces_nodes)) keep_workers_machines(scenario, fit);
    return "";
  }
  const auto deletes_machine = [&cluster](const Fault& fault) {
    return fault.effects().has(history::Effect::machine_gone) || (cluster.makes_machines && fault.kind->word == "reinstall_machine");
  };
  if (std::ranges::none_of(scenario.faults, deletes_machine)) return "";
  if (!gets_healer(scenario, cluster, cluster::Duty::replaces_control_plane)) {
    return "the scenario may destroy a machine of the control plane or of etcd, which skidpad never does to an existing cluster unless its "
           "own healer can replace it";
  }
  const std::uint32_t lost = scenario.blast_radius.nodes;  // at most: only the run knows its targets
  const bool keeps_quorum = 2 * lost < scenario.topology.etcd && lost < scenario.topology.control_plane;
  return keeps_quorum || cluster.is_disposable
             ? ""
             : "the scenario may destroy the quorum of etcd, which skidpad does only to a new kind cluster";
}

void leave_replacement_to_cluster(Scenario& scenario, Fit& fit) {
  if (std::ranges::none_of(scenario.faults, loses_power_for_good)) return;
  Expect& expect = scenario.expect;
  expect.nodes_replaced.reset();
  for (auto* of_healer : {&expect.decided_within, &expect.acted_within, &expect.converged_within, &expect.redundancy_within}) {
    of_healer->reset();
  }
  fit.left_out.emplace_back("how fast a lost worker is replaced: the cluster's own controllers have until the deadline");
}

std::string do_without_lost_workers(Scenario& scenario, Fit& fit) {
  if (is_about_objects(scenario)) return "";  // its own `nodes_ready` says whether they must come back, as on any other cluster
  std::uint32_t lost = 0;
  for (const Fault& fault : scenario.faults) {
    if (loses_power_for_good(fault)) lost += node_count(scenario.topology, fault.target);
  }
  lost = std::min(lost, scenario.blast_radius.nodes);
  if (lost == 0) return "";
  const bool asks_about_users =
      !scenario.workload.deployments.empty() &&
      (scenario.defaults.has("expect") || !scenario.expect.downtime_max.empty() || !scenario.expect.gap_max.empty());
  if (!hits_workers_alone(scenario) || !asks_about_users) {
    return "the scenario's node stays without power, and nothing in this cluster is known to replace it";
  }
  if (lost >= scenario.topology.workers) {
    return "the scenario is about the pods of lost workers, and the cluster has no other worker for them";
  }
  fit.nodes_given_up = lost;
  scenario.hypothesis =
      "Workers are lost for good, and nothing is known to replace them: their pods come back on the others, and users notice nothing but "
      "the failover.";
  Expect& expect = scenario.expect;
  expect.nodes_replaced.reset();
  for (auto* of_replacement : {&expect.decided_within, &expect.acted_within, &expect.converged_within, &expect.redundancy_within}) {
    of_replacement->reset();
  }
  fit.left_out.emplace_back("whether a lost worker is replaced: the cluster has recovered when its pods run on the others");
  return "";
}

}  // namespace skidpad::scenario
