// What exploration may do to the node healer and the pod spreader.
#include "harness/explore/hints.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/suites/node_healing/faults.hpp"
#include "harness/suites/node_healing/suite.hpp"

namespace skidpad::explore {
namespace {

using language::Target;

void add_for_healer(std::vector<SideFault>& kinds, bool may_trouble_provider) {
  if (may_trouble_provider) {
    for (const fault::Kind word : {types::machines_unlisted, types::machines_late, types::machines_locked, types::machines_sold_out}) {
      kinds.push_back({.kind = word, .target = "any_node", .length = Length::long_one});
    }
  }
  kinds.push_back({.kind = types::name_taken, .target = "all_workers", .length = Length::long_one});
  kinds.push_back({.kind = types::add_worker, .target = "one_worker", .length = Length::of_its_own});
  kinds.push_back({.kind = types::change_pool, .target = "one_worker", .length = Length::of_its_own, .key = "pool", .value = "second"});
  kinds.push_back({.kind = types::clock_jump, .target = "one_worker", .length = Length::long_one});
  kinds.push_back({.kind = types::delete_node, .target = "one_worker", .length = Length::of_its_own});
  for (const std::string_view mark : {"pause", "leave_alone"}) {
    kinds.push_back({.kind = types::mark_node, .target = "one_worker", .length = Length::long_one, .key = "mark", .value = mark});
  }
  kinds.push_back({.kind = types::mark_node, .target = "one_worker", .length = Length::of_its_own, .key = "mark", .value = "replace"});
}

std::vector<StepFault> step_faults_for_healer(const TimedStep& step, const Scenario& scenario) {
  std::vector<StepFault> step_faults = {step_fault_of(0.7, types::kill_process, "all_control_planes", given_up_graces, "node_healer"),
                                        step_fault_of(0.5, types::stop_process, "all_control_planes", hiccup_graces, "kube_apiserver")};
  for (const std::string& worker : each_of("worker", std::min(scenario.topology.workers, 2U))) {
    step_faults.push_back(step_fault_of(0.6, types::power_off, worker, noticed_graces));
  }
  if (step.trigger.ends_with(":machine_created") || step.trigger.ends_with(":remediation_finished")) {
    step_faults.push_back(step_fault_of(3, types::destroy_machine, "new_worker"));
  }
  return step_faults;
}

std::string other_patience(Scenario& scenario, Random& random) {
  const auto healer = scenario.controllers.node_repair();
  if (!healer || healer->unhealthy_after) return "";
  // A healer that begins sooner runs out of attempts before new machines are available again.
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(),
                  [](const scenario::Fault& fault) { return fault.is(types::no_new_machines); })) {
    return "";
  }
  const std::string patience = std::to_string(2 + random.below(4)) + "x node_monitor_grace_period";
  scenario.controllers.settings.at("node_healer").set("unhealthy_after", language::parse_time_span(patience).value.value());
  return "with a healer that waits " + patience;
}

constexpr std::ptrdiff_t losses_in_one_place_max = 5;  ///< after more losses, the healer rightly waits for minutes and then gives up

bool is_loss(const Fault& fault) {
  using enum history::Effect;
  // An added worker counts against the fuse until it has joined.
  return !fault.duration && fault.effects().has_any({power_lost, machine_gone, node_deleted, node_marked, worker_added});
}

/// How often the same worker, or its replacement, is lost at the most.
std::ptrdiff_t losses_in_one_place(const Scenario& scenario) {
  const auto of_replacements = std::count_if(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) {
    return is_loss(fault) && fault.target.choice == Target::Choice::new_worker;
  });
  std::ptrdiff_t most = 0;
  for (const Fault& one : scenario.faults) {
    if (one.target.choice != Target::Choice::indexed) continue;
    most = std::max(most, std::count_if(scenario.faults.begin(), scenario.faults.end(),
                                        [&](const Fault& fault) { return is_loss(fault) && fault.target == one.target; }));
  }
  return most + of_replacements;
}

/// The most workers that are lost for good before the cluster has recovered.
std::size_t losses_at_once(const Scenario& scenario) {
  std::size_t most = 0, now = 0;
  for (const Fault& fault : scenario.faults) {
    if (fault.when == scenario::recovered) now = 0;
    const bool is_lost_already = fault.target.choice == Target::Choice::same_as && fault.effects().has(history::Effect::node_deleted) &&
                                 &fault != scenario.faults.data() && is_loss(*std::prev(&fault));
    const bool takes_lost_ones_place = fault.target.choice == Target::Choice::new_worker && now > 0;
    if (is_loss(fault) && !is_lost_already && !takes_lost_ones_place) {
      most = std::max(most, now += node_count(scenario.topology, fault.target));
    }
  }
  return most;
}

/// The deletion of the first Node that is to be left alone for good; end() if there is none.
std::vector<Fault>::const_iterator retirement_in(const std::vector<Fault>& faults) {
  const auto mark = std::find_if(faults.begin(), faults.end(),
                                 [](const Fault& fault) { return fault.settings.text("mark") == "leave_alone" && !fault.duration; });
  return std::find_if(mark, faults.end(), [mark](const Fault& fault) {
    return fault.effects().has(history::Effect::node_deleted) && fault.target == mark->target;
  });
}

/// If the healer terminates before it has recorded that a Node is to be left alone, it cannot know that once the Node is deleted.
bool may_forget_retirement(const Scenario& variation, const Scenario& base) {
  if (retirement_in(base.faults) == base.faults.end()) return false;
  const auto ends_healer = [](const Fault& fault) {
    return fault.process == "node_healer" && fault.effects().has(history::Effect::process_ended);
  };
  const auto is_added = [](const Fault& fault) { return fault.is_optional.value_or(false); };
  const auto retirement = retirement_in(variation.faults);
  const bool is_hindered_and_ends =
      std::any_of(variation.faults.begin(), retirement, ends_healer) && std::any_of(variation.faults.begin(), retirement, is_added);
  return is_hindered_and_ends || std::count_if(variation.faults.begin(), variation.faults.end(), ends_healer) >
                                     std::count_if(base.faults.begin(), base.faults.end(), ends_healer);
}

/// A retired worker that only loses its power registers again. The scenario counts on one worker fewer, and would end before its last
/// repair.
bool brings_retired_back(const Scenario& scenario) {
  const auto retirement = retirement_in(scenario.faults);
  return std::any_of(retirement, scenario.faults.end(), [&](const Fault& fault) {
    return fault.target == retirement->target && fault.duration && fault.effects().has(history::Effect::power_lost);
  });
}

class NodeHealingHints final : public Hints {
 public:
  void add_side_faults(std::vector<SideFault>& all, const Scenario& scenario) const override {
    if (scenario.controllers.node_repair()) add_for_healer(all, !has_provider_trouble(scenario));
    if (!scenario.controllers.runs("pod_spreader")) return;
    if (!uses_provider(scenario) && scenario.topology.workers > 0) add_silent_worker(all);
    for (const fault::Kind request : {types::drain_node, types::avoid_node, types::avoid_node}) {
      all.push_back({.kind = request, .target = "one_worker", .length = Length::long_one});
    }
  }

  std::optional<Fault> draw_hindrance(const Scenario& scenario, Random& random) const override {
    if (!scenario.controllers.node_repair() || has_provider_trouble(scenario) || !random.chance({1, 3})) return std::nullopt;
    return optional_fault(random.chance({2, 3}) ? types::machines_locked : types::machines_sold_out, "any_node");
  }

  void add_bystanders(std::vector<Fault>& all, const Scenario& scenario, Random& random) const override {
    if (scenario.controllers.node_repair() && scenario.topology.workers > 0 && random.chance({1, 4})) {
      all.push_back(optional_fault(types::name_taken, "all_workers"));
    }
  }

  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) const override {
    if (step.trigger.starts_with("pod_spreader:")) return {step_fault_of(1, types::power_off, "one_worker", noticed_graces)};
    return step.trigger.starts_with("node_healer:") ? step_faults_for_healer(step, scenario) : std::vector<StepFault>();
  }

  /// The length of the step shows whether the healer waits for more than a machine.
  std::string setting_of(const TimedStep& step, const Scenario& /*scenario*/) const override {
    return step.trigger.starts_with("node_healer:") ? std::to_string(std::lround(std::log2(runtime::seconds(step.lasts) + 1) * 4)) : "";
  }

  void add_cluster_changes(std::vector<ClusterChange>& all) const override { all.push_back({other_patience, {1, 4}, {1, 4}}); }

  bool is_fair(const Scenario& variation, const Scenario& base) const override {
    const auto healer = base.controllers.node_repair();
    if (!healer) return true;
    if (may_forget_retirement(variation, base) || (brings_retired_back(variation) && !brings_retired_back(base))) return false;
    // Above its fuse the healer rightly replaces no worker.
    const std::size_t losses_max =
        std::max<std::size_t>({1, resolve(healer->max_unhealthy, node_count(base.topology, language::Role::worker)), losses_at_once(base)});
    return losses_at_once(variation) <= losses_max &&
           losses_in_one_place(variation) <= std::max(losses_in_one_place_max, losses_in_one_place(base));
  }

  bool is_fair(const scenario::Mishap& /*mishap*/, bool is_after_faults, const Scenario& base) const override {
    return is_after_faults || retirement_in(base.faults) == base.faults.end();
  }

  BeyondRepair beyond_repair(const check::JudgedRun& run) const override { return {suites::node_healing::why_beyond_repair(run)}; }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::node_healing::hints() {
  static const explore::NodeHealingHints all;
  return all;
}
