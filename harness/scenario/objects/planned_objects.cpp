#include "harness/scenario/objects/planned_objects.hpp"

#include "harness/cluster/own_controller.hpp"
#include "harness/scenario/own/users_pods.hpp"

namespace skidpad::scenario {
namespace {

bool has_object_checks(const Scenario& scenario) { return !scenario.steady_state.objects.empty() || !scenario.expect.objects.empty(); }

bool leaves_a_node_lost(const Scenario& scenario) {
  const auto is_for_good = [](const Fault& fault) {
    return !fault.duration &&
           fault.effects().has_any({history::Effect::machine_gone, history::Effect::power_lost, history::Effect::node_silent});
  };
  const auto repair = scenario.controllers.node_repair();
  return std::ranges::any_of(scenario.faults, is_for_good) && !(repair && repair->acts) && scenario.expect.nodes_replaced.value_or(0) == 0;
}

}  // namespace

bool is_about_objects(const Scenario& scenario) { return has_object_checks(scenario) || brings_applications(scenario); }

bool asks_objects_to_outlive_workers(const Scenario& scenario) {
  const Controllers& controllers = scenario.controllers;
  return (has_object_checks(scenario) || !scenario.install.empty()) && leaves_a_node_lost(scenario) && controllers.own.empty() &&
         !controllers.runs(cluster::own_controller_word) && !controllers.have(cluster::Duty::replaces_control_plane) && !scenario.redfish;
}

void add_object_expectations(const Scenario& scenario, history::Expectations& expectations) {
  if (!is_about_objects(scenario)) return;
  // Asks for the guarantee by name, so that a skidpad release which does not know it cannot pass the run.
  if (!scenario.expect.objects.empty()) expectations.guarantees.emplace_back("objects_as_expected");
  const std::optional<Amount>& nodes = scenario.steady_state.nodes_ready;
  if (leaves_a_node_lost(scenario) && !(nodes && nodes->is_all())) expectations.layers_restored = {"etcd", "api", "workload"};
  if (scenario.workload.deployments.empty()) std::erase(expectations.layers_restored, "workload");
}

}  // namespace skidpad::scenario
