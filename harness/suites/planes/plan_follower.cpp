#include "harness/suites/planes/plan_follower.hpp"

#include "harness/client/machines/machine_kit.hpp"
#include "harness/client/machines/replacement_name.hpp"

namespace skidpad::suites::planes {
namespace {

using client::machines::generation_in;
using cluster::NodePlan;
using SeenMachine = history::PlanesLook::Machine;

void add_to_plan(scenario::RunContext& run, const std::string& name, const SeenMachine& machine) {
  const bool is_worker = machine.role == "worker";
  run.assets.plan.nodes.push_back({.name = name,
                                   .address = machine.address,
                                   .pod_cidr = client::machines::pod_cidr_of(machine.address),
                                   .control_plane = machine.role == "control-plane",
                                   .worker = is_worker});
  run.assets.machines.push_back(is_worker ? run.assets.worker_template : cluster::MachineSpec());
  run.assets.machines.back().name = name;
}

/// Clients that use the node's address are redirected to a machine that stays.
void drop_from_plan(scenario::RunContext& run, std::vector<NodePlan>::iterator node) {
  std::erase_if(run.assets.machines, [&node](const cluster::MachineSpec& machine) { return machine.name == node->name; });
  const std::string address = node->address;
  run.assets.plan.nodes.erase(node);
  if (const auto servers = run.assets.plan.control_plane_nodes(); !servers.empty()) run.driver.redirect(address, servers.front()->address);
}

bool follow_roles(NodePlan& node, const history::PlanesLook& look, const std::vector<client::TopologySlot>& slots) {
  const auto slot = std::ranges::find_if(slots, [&node](const auto& one) { return generation_in(one.name, node.name).has_value(); });
  if (slot == slots.end()) return false;
  const std::pair before(node.etcd, node.worker);
  const auto member = look.members.find(slot->address);
  node.etcd = slot->etcd && (node.etcd || (member != look.members.end() && member->second != "learner"));
  node.worker = slot->workload;
  return before != std::pair(node.etcd, node.worker);
}

}  // namespace

void redirect_aliases(scenario::RunContext& run) {
  const auto spread = [&run](const std::vector<std::string>& aliases, const std::vector<const NodePlan*>& nodes) {
    // The newest machines first: clients already know the oldest by their real addresses.
    for (std::size_t index = 0; index < aliases.size() && !nodes.empty(); ++index) {
      run.driver.redirect(aliases[index], nodes[nodes.size() - 1 - index % nodes.size()]->address);
    }
  };
  spread(run.assets.api_aliases, run.assets.plan.control_plane_nodes());
  spread(run.assets.etcd_aliases, run.assets.plan.etcd_nodes());
}

bool follow_plan(scenario::RunContext& run, const history::PlanesLook& look, const std::vector<client::TopologySlot>& slots) {
  std::vector<NodePlan>& nodes = run.assets.plan.nodes;
  bool has_changed = false;
  for (const auto& [name, machine] : look.machines) {
    const auto node = std::ranges::find_if(nodes, [&name](const NodePlan& one) { return generation_in(one.name, name).has_value(); });
    const bool is_planned = node != nodes.end();
    // Reset the redirect: the address may have belonged to a retired machine.
    if (!machine.leaving && !machine.address.empty() && (!is_planned || node->name != name)) {
      run.driver.redirect(machine.address, machine.address);
    }
    if (is_planned && machine.leaving) drop_from_plan(run, node);
    else if (!is_planned && machine.added && machine.healthy && !machine.standby) add_to_plan(run, name, machine);
    else if (!is_planned || !follow_roles(*node, look, slots)) continue;
    has_changed = true;
  }
  if (!has_changed) return false;
  redirect_aliases(run);
  run.view->follow_plan();
  return true;
}

runtime::Task<void> renew_installs(scenario::RunContext& run, std::vector<client::TopologySlot> slots) {
  const auto kit = client::machines::MachineKit::from_json(run.assets.machine_kit);
  ASSERT(kit.has_value());
  for (const client::TopologySlot& slot : slots) {
    const auto made = co_await kit.value().machine_for(run.runtime, run.driver.machines(), slot, slots);
    if (!made) continue;  // the slot has no peer, so it is unchanged
    std::erase_if(run.assets.control_plane_templates, [&slot](const cluster::MachineSpec& one) { return one.name == slot.name; });
    run.assets.control_plane_templates.push_back(made.value());
    for (cluster::MachineSpec& machine : run.assets.machines) {
      if (generation_in(slot.name, machine.name)) std::tie(machine.files, machine.units) = std::tie(made.value().files, made.value().units);
    }
  }
}

}  // namespace skidpad::suites::planes
