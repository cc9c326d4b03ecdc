#include "harness/explore/bad_day.hpp"

#include <algorithm>

#include "harness/cluster/addon.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using scenario::Fault;
using scenario::Scenario;

namespace {

std::vector<std::string> controllers_of(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const language::TargetWord& word : language::target_words()) {
    const cluster::Addon* const controller = word.target.choice == language::Target::Choice::lease_holder ? cluster::find_addon(word.target.lease) : nullptr;
    if (controller != nullptr && scenario.controllers.runs(controller->word)) names.emplace_back(controller->word);
  }
  return names;
}

/// On every node where it may come to lead.
Fault trouble_with_calls(const std::string& controller, const char* how, runtime::Ratio chance) {
  Fault fault = optional_fault("disturb_calls", "all_control_planes", controller);
  fault.settings.set("how", std::string(how));
  fault.settings.set("chance", chance);
  fault.settings.set("spare_leases", true);
  return fault;
}

}  // namespace

std::vector<Fault> draw_bad_day(const Scenario& scenario, const TimerValue& timer_value, runtime::Random& random) {
  std::vector<Fault> faults;
  for (const std::string& controller : controllers_of(scenario)) {
    faults.push_back(trouble_with_calls(controller, "failing", {1, random.chance({1, 2}) ? 8U : 20U}));
    if (random.chance({2, 3})) faults.push_back(trouble_with_calls(controller, "answer_lost", {1, 4}));
  }
  if (scenario.topology.hosting == scenario::Hosting::self_hosted && random.chance({2, 3})) faults.push_back(trouble_with_calls("checkpointer", "failing", {1, 8}));
  const bool upgrades = scenario.controllers.runs("version_operator");
  if ((scenario.controllers.node_healer() || upgrades) && !has_provider_trouble(scenario) && random.chance({2, 3})) {
    faults.push_back(optional_fault("machines_unreliable", "any_node"));
    faults.back().settings.set("chance", runtime::Ratio{1, 4});
  }
  const auto troubles_store = [](const Fault& fault) { return fault.effects().has(history::Effect::backups_troubled); };
  const auto managed_etcd = scenario.controllers.etcd_operator();
  if (managed_etcd && managed_etcd->backup_every && std::none_of(scenario.faults.begin(), scenario.faults.end(), troubles_store) && random.chance({1, 2})) {
    faults.push_back(optional_fault("backup_store", "control_plane_0"));
    faults.back().settings.set("trouble", std::string("hiccuping"));
  }
  if (managed_etcd && random.chance({2, 3})) {
    faults.push_back(optional_fault("etcd_times_out", "all_workers"));
    faults.back().settings.set("chance", runtime::Ratio{1, 2});
  }
  const std::uint32_t workers_to_spare = scenario.workload.deployments.empty() ? 1 : 3;
  if (upgrades && scenario.topology.workers >= workers_to_spare && random.chance({1, 2})) faults.push_back(optional_fault("drain_node", "one_worker"));
  // An upgrade has more steps than a repair.
  const Duration grace = timer_value(language::Timer::node_monitor_grace_period);
  const Duration duration = long_tailed(random, 6 * grace, 20 * grace) * (upgrades ? 6 : 1);
  for (Fault& fault : faults) {
    fault.after = rounded(10ms);
    fault.duration = rounded(duration);
  }
  return faults;
}

}  // namespace skidpad::explore
