// What exploration may do to the plane mover.
#include "harness/explore/hints.hpp"

#include "harness/explore/side_faults.hpp"
#include "harness/fault/fault_types.hpp"
#include "harness/scenario/moved_topology.hpp"
#include "harness/suites/planes/suite.hpp"

namespace skidpad::explore {
namespace {

class PlaneHints final : public Hints {
 public:
  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario&) const override {
    if (!step.trigger.starts_with("plane_mover:")) return {};
    return {step_fault_of(1, fault::types::power_off, "plane_mover_leader", noticed_graces),
            step_fault_of(1, fault::types::partition, "plane_mover_leader", noticed_graces),
            step_fault_of(1, fault::types::power_off, "etcd_leader", noticed_graces),
            step_fault_of(1, fault::types::power_off, "any_node", noticed_graces)};
  }

  void add_changes_of_mind(std::vector<ChangeOfMind>& all, const Scenario& scenario) const override {
    const Fault* const last = last_with(scenario, "to");
    if (last == nullptr || !scenario::asks_for_move(*last)) return;
    Fault other = optional_fault(suites::planes::move_planes, "control_plane_0"), again = other;
    all.push_back(for_a_while("the move paused", other, "paused", true, false));
    again.settings = last->settings;
    for (const auto& type : words(cluster::TopologyType{})) {
      other.settings.set("to", std::string(type.text));
      if (type.text != last->settings.text("to")) all.push_back({std::string(type.text) + " wanted for a while", other, again});
    }
  }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::planes::hints() {
  static const explore::PlaneHints all;
  return all;
}
