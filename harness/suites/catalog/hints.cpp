// What exploration may do to the catalog controller.
#include "harness/explore/hints.hpp"

#include "harness/explore/side_faults.hpp"
#include "harness/suites/catalog/faults.hpp"
#include "harness/suites/catalog/suite.hpp"

namespace skidpad::explore {
namespace {

class CatalogHints final : public Hints {
 public:
  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) const override {
    if (!step.trigger.starts_with("catalog:") || !may_lose_control_plane_node(scenario)) return {};
    return {step_fault_of(1, types::power_off, "catalog_leader", noticed_graces),
            step_fault_of(1, types::partition, "catalog_leader", noticed_graces)};
  }

  void add_changes_of_mind(std::vector<ChangeOfMind>& all, const Scenario& scenario) const override {
    const Fault* const last = last_with(scenario, "automatic");
    if (last == nullptr || !last->is(types::change_template) || !last->settings.flag("automatic")) return;
    all.push_back(
        for_a_while("automatic upgrades switched off", optional_fault(types::change_template, "all_nodes"), "automatic", false, true));
  }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::catalog::hints() {
  static const explore::CatalogHints all;
  return all;
}
