#include "harness/scenario/planning/fit_to_template.hpp"

#include "harness/catalog/blueprint.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/history/template_account.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/reach.hpp"

namespace skidpad::scenario {
namespace {

/// Adjusts a required count to a new total. As many may be missing as before, but never all.
std::uint32_t shifted_count(std::uint32_t count, std::uint32_t before, std::uint32_t now) {
  return std::max(count + now, before + 1) - before;
}

void shift_conditions(Scenario& scenario, const Topology& before) {
  const auto shift = [](std::optional<Amount>& amount, std::uint32_t from, std::uint32_t to) {
    if (auto* count = amount ? std::get_if<std::uint32_t>(&amount->value) : nullptr) *count = shifted_count(*count, from, to);
  };
  const Topology& now = scenario.topology;
  shift(scenario.steady_state.nodes_ready, node_count(before), node_count(now));
  shift(scenario.steady_state.etcd_healthy, before.etcd, now.etcd);
  shift(scenario.steady_state.api_servers_ready, before.control_plane, now.control_plane);
  if (auto& least = scenario.stop_when.nodes_ready_below) least = shifted_count(*least, node_count(before), node_count(now));
  if (auto& least = scenario.stop_when.etcd_healthy_below) least = shifted_count(*least, before.etcd, now.etcd);
}

/// The same targets may now be more nodes, and a node that had several roles may now be several nodes.
void refit_radius(Scenario& scenario, const Scenario& before) {
  BlastRadius& radius = scenario.blast_radius;
  const std::uint32_t touched = nodes_touched_max(scenario);
  radius.nodes = std::min(radius.nodes + touched - std::min(touched, nodes_touched_max(before)), node_count(scenario.topology));
  NodeSet allowed;
  for (const Role role : radius.roles) allowed.merge(nodes_with(before.topology, role));
  for (const Role role : {Role::control_plane, Role::etcd, Role::worker}) {
    const NodeSet nodes = nodes_with(before.topology, role);
    if (!nodes.empty() && std::ranges::includes(allowed, nodes) && std::ranges::count(radius.roles, role) == 0) {
      radius.roles.push_back(role);
    }
  }
}

std::string conflict_with_template(const Scenario& scenario, const catalog::Blueprint& blueprint) {
  if (scenario.topology.etcd_in_pods) return "the scenario moves etcd into pods of the API, and a template's etcd runs as static pods";
  const auto mover = scenario.controllers.settings.find(cluster::word_for(cluster::Duty::moves_planes));
  const bool scales_etcd = mover != scenario.controllers.settings.end() && mover->second.has("etcd_max");
  if (scales_etcd || std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->word == "move_planes"; })) {
    return "the scenario changes planes and scales, which the template sets";
  }
  const std::size_t slots = scenario.topology.control_plane;
  if (std::max(blueprint.scale_of("kube-scheduler", 0), blueprint.scale_of("kube-controller-manager", 0)) > slots) {
    return "the scenario has too few control-plane nodes for the template's schedulers or controller-managers";
  }
  const bool are_slots_alike =
      blueprint.scale_of("kube-scheduler", slots) >= slots && blueprint.scale_of("kube-controller-manager", slots) >= slots;
  if (!are_slots_alike && scenario.controllers.have(cluster::Duty::replaces_control_plane)) {
    return "the scenario replaces control-plane nodes, and the template does not run the same components on each";
  }
  return "";
}

std::string planned_service_in_words(const catalog::PlannedService& service) {
  std::string text =
      service.name + ": " + (service.component.empty() ? service.image : service.component) + (service.is_stand_in ? " as a stand-in" : "");
  text += service.is_global ? ", global" : ", scale " + std::to_string(service.scale);
  for (const std::string& flag : service.flags) text += " " + flag;
  if (!service.running_check || !service.health_check) return text;
  text += "; " + catalog::describe(*service.health_check);
  return service.running_check->port == service.health_check->port
             ? text
             : text + " (here at port " + std::to_string(service.running_check->port.value_or(0)) + ")";
}

}  // namespace

bool runs_template(const RunPlan& plan) { return plan.options.blueprint && plan.options.blueprint->is_run(); }

std::string fit_to_template(RunPlan& plan, DriverName driver) {
  if (!runs_template(plan)) return "";
  const catalog::Blueprint& blueprint = *plan.options.blueprint;
  if (plan.options.existing || driver == DriverName::kind || driver == DriverName::remote) {
    plan.options.blueprint = std::make_shared<catalog::Blueprint>(
        catalog::release_alone(blueprint, "only the drivers sim and process make a cluster from a template"));
    return "";
  }
  if (plan.options.release.empty()) plan.options.release = blueprint.release;
  const Scenario before = plan.scenario;
  Topology& topology = plan.scenario.topology;
  const cluster::PlaneLayout layout =
      cluster::layout_for(blueprint, {topology.type, topology.etcd, topology.control_plane, topology.workers});
  topology.type = layout.type;
  topology.etcd = static_cast<std::uint32_t>(layout.etcd);
  topology.control_plane = static_cast<std::uint32_t>(layout.control_plane);
  topology.workers = static_cast<std::uint32_t>(layout.workers);
  if (topology != before.topology) {
    shift_conditions(plan.scenario, before.topology);
    refit_radius(plan.scenario, before);
  }
  cluster::add_controllers_for(blueprint, plan.scenario.controllers.settings);
  return conflict_with_template(plan.scenario, blueprint);
}

void plan_template(RunPlan& plan) {
  if (!plan.options.blueprint) return;
  plan.header.blueprint = catalog::to_json(*plan.options.blueprint);
  plan.header.blueprint["release"] = plan.cluster.release;
  if (!runs_template(plan)) return;
  plan.cluster.blueprint = plan.options.blueprint;
  plan.header.expectations.guarantees.emplace_back("template_runs");
}

std::string describe_template(const RunPlan& plan) {
  if (!plan.options.blueprint) return "";
  const history::TemplateAccount account = history::account_of_template(plan.header.blueprint);
  std::string text = "  template  " + runtime::printable(account.headline) + "\n";
  for (const catalog::PlannedService& service : plan.options.blueprint->services) {
    text += "  service   " + runtime::printable(planned_service_in_words(service)) + "\n";
  }
  for (const auto& [what, reason] : account.untested) text += "  untested  " + runtime::printable(what + " (" + reason + ")") + "\n";
  for (const catalog::Flaw& flaw : plan.options.blueprint->flaws) {
    text += "  will fail " + runtime::printable(catalog::to_text(flaw.problem)) + "\n";
  }
  return text;
}

}  // namespace skidpad::scenario
