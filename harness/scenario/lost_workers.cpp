#include "harness/scenario/lost_workers.hpp"

#include <algorithm>

namespace skidpad::scenario {
namespace {

bool loses_power_for_good(const Fault& fault) { return fault.effects().has(history::Effect::power_lost) && !fault.duration; }

}  // namespace

std::string keep_workers_machines(Scenario& scenario, Fit& fit) {
  bool kept = false;
  for (Fault& fault : scenario.faults) {
    if (!fault.effects().has(history::Effect::machine_gone)) continue;
    if (!hits_workers_alone(scenario)) return "the scenario may destroy a machine of the control plane or of etcd, which skidpad never does to an existing cluster";
    fault.kind = fault_kind("power_off");
    fault.settings = default_settings(fault.kind->keys);
    kept = true;
  }
  if (kept) fit.left_out.emplace_back("no machine is destroyed: it stays without power until the run ends");
  return "";
}

std::string do_without_lost_workers(Scenario& scenario, Fit& fit) {
  std::uint32_t lost = 0;
  for (const Fault& fault : scenario.faults) {
    if (loses_power_for_good(fault)) lost += node_count(scenario.topology, fault.target);
  }
  lost = std::min(lost, scenario.blast_radius.nodes);
  if (lost == 0) return "";
  const bool asks_about_users = !scenario.workload.deployments.empty() && (scenario.defaults.has("expect") || !scenario.expect.downtime_max.empty() || !scenario.expect.gap_max.empty());
  if (!hits_workers_alone(scenario) || !asks_about_users) return "the scenario's node stays without power, and nothing in this cluster is known to replace it";
  if (lost >= scenario.topology.workers) return "the scenario is about the pods of lost workers, and the cluster has no other worker for them";
  fit.nodes_given_up = lost;
  scenario.hypothesis = "Workers are lost for good, and nothing is known to replace them: their pods come back on the others, and users notice nothing but the failover.";
  Expect& expect = scenario.expect;
  expect.nodes_replaced.reset();
  for (auto* of_replacement : {&expect.decided_within, &expect.acted_within, &expect.converged_within, &expect.redundancy_within}) of_replacement->reset();
  fit.left_out.emplace_back("whether a lost worker is replaced: the cluster has recovered when its pods run on the others");
  return "";
}

}  // namespace skidpad::scenario
