#include "harness/scenario/own/own_rules.hpp"

#include "harness/cluster/own_controller.hpp"

namespace skidpad::scenario {
namespace {

bool is_between_calls(const Fault& fault) { return fault.kind->takes_process && fault.kind->needs_our == "kube-apiserver"; }

bool is_between_own_calls(const Scenario& scenario, const Fault& fault) {
  return is_between_calls(fault) && scenario.controllers.find_own(fault.process.value_or("")) != nullptr;
}

bool follows_at_once(const Fault& fault) { return !fault.at && !fault.after && !fault.when; }

bool is_name_taken(const Scenario& scenario, const std::string& name) {
  const cluster::Addon* const bundled = cluster::find_addon(name);
  return fault::find_process(name) != nullptr || parse_target(name + "_leader").value ||
         (bundled != nullptr && scenario.controllers.runs(bundled->word));
}

}  // namespace

void aim_at_leaders(Scenario& scenario) {
  for (Fault& fault : scenario.faults) {
    if (fault.target.choice != Target::Choice::none || !fault.process) continue;
    if (scenario.controllers.find_own(*fault.process) != nullptr) {
      fault.target = {.choice = Target::Choice::own_leader, .controller = *fault.process};
    }
    if (fault.process == cluster::own_controller_word) fault.target = parse_target(*fault.process + "_leader").value.value();
  }
}

std::optional<Problem> check_own_controllers(const Scenario& scenario) {
  std::set<std::string> names, deployments;
  for (const OwnDeployment& own : scenario.controllers.own) {
    const std::string path = "controllers.own[" + std::to_string(names.size()) + "]";
    if (is_name_taken(scenario, own.name)) {
      return Problem{path + ".name", in_quotes(own.name) + " names a part of the cluster already; expected another name, such as my-" +
                                         fault::program_of(own.name)};
    }
    if (!names.insert(own.name).second) return Problem{path + ".name", in_quotes(own.name) + " is given twice; expected each name once"};
    if (!deployments.insert(own.deployment).second) {
      return Problem{path + ".deployment", in_quotes(own.deployment) + " is given twice; expected each Deployment once"};
    }
  }
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    const Fault& fault = scenario.faults[index];
    if (!names.contains(fault.process.value_or(""))) continue;
    const std::string path = "faults[" + std::to_string(index) + "]";
    if (fault.during) return Problem{path + ".during", *fault.process + " is not installed that early; expected `at`"};
    if (!fault.kind->takes_pods && !is_between_calls(fault)) {
      return Problem{path + ".process",
                     std::string(fault.kind->word) + " cannot hit a controller of `controllers.own`; expected a part of the cluster"};
    }
  }
  return std::nullopt;
}

bool meets_previous_fault(const Scenario& scenario, std::size_t index) {
  const std::vector<Fault>& faults = scenario.faults;
  if (index == 0 || index >= faults.size() || !is_between_own_calls(scenario, faults[index]) || !follows_at_once(faults[index])) {
    return false;
  }
  return !is_between_calls(faults[index - 1]) && (index < 2 || !meets_next_step(scenario, index - 2));
}

bool meets_next_step(const Scenario& scenario, std::size_t index) {
  const std::vector<Fault>& faults = scenario.faults;
  if (index + 1 >= faults.size() || !is_between_own_calls(scenario, faults[index]) ||
      std::ranges::count(faults[index].kind->keys, "write", &Key::name) == 0) {
    return false;
  }
  return faults[index + 1].kind->is_step && follows_at_once(faults[index + 1]) && !meets_previous_fault(scenario, index);
}

bool calls_through_proxy(const RunPlan& plan, std::string_view process) {
  const Scenario& scenario = plan.scenario;
  if (scenario.controllers.find_own(process) != nullptr) return true;
  if (plan.options.existing || !scenario.controllers.runs(process)) return false;
  if (scenario.trial || process == cluster::own_controller_word) return true;
  const auto server = plan.options.binaries.find("kube-apiserver");
  const auto is_hit = [process](const Fault& fault) { return fault.process == process && is_between_calls(fault); };
  return server != plan.options.binaries.end() && server->second.owner != "skidpad" && scenario.topology.hosting == Hosting::static_pods &&
         std::ranges::any_of(scenario.faults, is_hit);
}

}  // namespace skidpad::scenario
