// What exploration may do to the health checker, its agents and what they check.
#include "harness/explore/hints.hpp"

#include "harness/explore/side_faults.hpp"
#include "harness/suites/health_checks/judges.hpp"
#include "harness/suites/health_checks/suite.hpp"

namespace skidpad::explore {
namespace {

namespace health_checks = suites::health_checks;

/// A fault at one of the pods that match the selector.
StepFault step_fault_at_pod(double weight, fault::Kind kind, std::string selector, int graces) {
  StepFault step_fault = step_fault_of(weight, kind, "any_node", graces);
  step_fault.kind += " " + selector;
  step_fault.fault.target = {};
  step_fault.fault.target.choice = language::Target::Choice::selected;
  step_fault.fault.target.selection.pods = std::move(selector);
  step_fault.fault.target.selection.count = 1;
  return step_fault;
}

class HealthCheckHints final : public Hints {
 public:
  void add_side_faults(std::vector<SideFault>& all, const Scenario& scenario) const override {
    if (!scenario.controllers.runs(health_checks::checker_word) || scenario.topology.workers == 0) return;
    add_silent_worker(all);
    all.push_back({.kind = types::clock_jump, .target = "one_worker", .length = Length::long_one});
    if (!scenario.workload.deployments.empty()) {
      all.push_back({.kind = types::stop_process, .target = "worker_with_workload", .process = "workload"});
    }
  }

  /// A second member fails, or a host or its agent goes away.
  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) const override {
    if (!step.trigger.starts_with("health_checker:")) return {};
    std::vector<StepFault> step_faults{step_fault_at_pod(1, types::kill_process, "app=health-agent", 0),
                                       step_fault_at_pod(1, types::stop_process, "app=health-agent", hiccup_graces)};
    for (const scenario::WorkloadDeployment& deployment : scenario.workload.deployments) {
      step_faults.push_back(step_fault_at_pod(2, types::stop_process, "app=" + deployment.name, hiccup_graces));
    }
    for (const std::string& worker : each_of("worker", std::min(scenario.topology.workers, 3U))) {
      for (const fault::Kind kind : {types::power_off, types::partition}) {
        step_faults.push_back(step_fault_of(0.5, kind, worker, noticed_graces));
      }
    }
    return step_faults;
  }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::health_checks::hints() {
  static const explore::HealthCheckHints all;
  return all;
}
