#include "harness/explore/wrong_clocks.hpp"

#include <algorithm>

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

bool bears_wrong_clock(const scenario::Scenario& scenario, std::string_view controller) {
  const auto managed_etcd = scenario.controllers.etcd_operator();
  return controller != "etcd_operator" || !managed_etcd || !managed_etcd->tls;
}

bool has_wrong_operator_clock(const scenario::Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) { return fault.settings.has("offset") && fault.process.value_or("etcd_operator") == "etcd_operator"; });
}

void mislead_controllers_alone(scenario::Scenario& scenario) {
  std::vector<std::string> controllers = controllers_of(scenario);
  std::erase_if(controllers, [&](const std::string& controller) { return !bears_wrong_clock(scenario, controller); });
  for (scenario::Fault& fault : scenario.faults) {
    const bool hits_control_plane = fault.target.role == language::Role::control_plane || fault.target.choice == language::Target::Choice::lease_holder;
    if (controllers.empty() || fault.kind->word != "clock_jump" || !hits_control_plane) continue;
    fault.kind = scenario::fault_kind("process_clock_jump");
    fault.process = controllers.front();
    if (!fault.name) fault.target = language::parse_target("all_control_planes").value.value();  // wherever it leads; later faults may mean the nodes of a named one
  }
}

}  // namespace skidpad::explore
