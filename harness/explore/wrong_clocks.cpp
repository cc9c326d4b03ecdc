#include "harness/explore/wrong_clocks.hpp"

#include <algorithm>

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

bool bears_wrong_clock(const scenario::Scenario& scenario, std::string_view controller) {
  return std::ranges::all_of(hints(), [&](const Hints* suite) { return suite->bears_wrong_clock(scenario, controller); });
}

void mislead_controllers_alone(scenario::Scenario& scenario) {
  std::vector<std::string> controllers = controllers_of(scenario);
  std::erase_if(controllers, [&](const std::string& controller) { return !bears_wrong_clock(scenario, controller); });
  for (scenario::Fault& fault : scenario.faults) {
    const bool hits_control_plane =
        fault.target.role == language::Role::control_plane || fault.target.choice == language::Target::Choice::lease_holder;
    if (controllers.empty() || !fault.is(types::clock_jump) || !hits_control_plane) continue;
    fault.kind = scenario::fault_kind(types::process_clock_jump);
    fault.process = controllers.front();
    // Targets every node where the controller may lead. A named fault keeps its target, because later faults may refer to its nodes.
    if (!fault.name) fault.target = language::parse_target("all_control_planes").value.value();
  }
}

}  // namespace skidpad::explore
