// What exploration may do to the version operator.
#include "harness/explore/hints.hpp"
#include "harness/fault/upgrade_fault.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/upgrades/faults.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/suite.hpp"

namespace skidpad::explore {
namespace {

std::vector<StepFault> step_faults_for_version_operator(const TimedStep& step, const Scenario& scenario) {
  std::vector<StepFault> step_faults;
  if (step.trigger.find(":etcd_") != std::string::npos) {
    for (const std::string& member : each_of("etcd", scenario.topology.etcd > 1 ? scenario.topology.etcd : 0)) {
      step_faults.push_back(step_fault_of(1.5, types::partition, member, hiccup_graces));
      step_faults.back().fault.from = language::parse_target("all_etcd").value;
      step_faults.push_back(step_fault_of(0.7, types::stop_process, member, hiccup_graces, "etcd"));
    }
    return step_faults;
  }
  if (step.trigger.find(":node_") != std::string::npos || step.trigger.ends_with(":kubelet")) {
    for (const std::string& worker : each_of("worker", scenario.topology.workers)) {
      step_faults.push_back(step_fault_of(1, types::stop_process, worker, noticed_graces, "kubelet"));
    }
  }
  const double weight = step.trigger.ends_with(":api_server_replaced") || step.trigger.ends_with(":kube_apiserver") ? 1.5 : 0.5;
  for (const std::string& node : each_of("control_plane", may_lose_control_plane_node(scenario) ? scenario.topology.control_plane : 0)) {
    for (const fault::Kind kind : {types::power_off, types::partition}) {
      step_faults.push_back(step_fault_of(weight, kind, node, noticed_graces));
    }
    step_faults.push_back(step_fault_of(weight / 2, types::stop_process, node, hiccup_graces, "kube_apiserver"));
  }
  return step_faults;
}

void add_for_upgrade(std::vector<ChangeOfMind>& all, const Scenario& scenario) {
  const Fault* const upgrade = last_with(scenario, "to");
  if (upgrade == nullptr || !upgrade->is(types::upgrade_cluster)) return;
  const Fault request = optional_fault(types::upgrade_cluster, "all_nodes");
  all.push_back(for_a_while("the upgrade paused", request, "paused", true, false));
  all.push_back(for_a_while("the upgrade cancelled", request, "cancel", true, false));
  const std::string goal = upgrade->settings.text("to");
  if (goal != fault::upgrade_previous) {
    all.push_back(for_a_while("a rollback requested", request, "to", std::string(fault::upgrade_previous), goal));
  }
}

class UpgradesHints final : public Hints {
 public:
  void add_to_fault_profile(FaultProfile fault_profile, std::vector<Fault>& all, const Scenario& scenario, Random& random) const override {
    const std::uint32_t workers_to_spare = scenario.workload.deployments.empty() ? 1 : 3;
    if (fault_profile == FaultProfile::bad && scenario.controllers.runs("version_operator") &&
        scenario.topology.workers >= workers_to_spare && random.chance({1, 2})) {
      all.push_back(optional_fault(types::drain_node, "one_worker"));
    }
  }

  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) const override {
    return step.trigger.starts_with("version_operator:") ? step_faults_for_version_operator(step, scenario) : std::vector<StepFault>();
  }

  void add_changes_of_mind(std::vector<ChangeOfMind>& all, const Scenario& scenario) const override { add_for_upgrade(all, scenario); }

  BeyondRepair beyond_repair(const check::JudgedRun& run) const override {
    return {suites::upgrades::why_beyond_repair(run),
            {&suites::upgrades::guarantee::upgrades_whole, &suites::core::guarantee::no_traces_left}};
  }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::upgrades::hints() {
  static const explore::UpgradesHints all;
  return all;
}
