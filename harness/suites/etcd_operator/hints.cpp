// What exploration may do to the etcd operator and its cluster.
#include "harness/explore/hints.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/suites/etcd_operator/faults.hpp"
#include "harness/suites/etcd_operator/suite.hpp"

namespace skidpad::explore {
namespace {

void add_for_etcd_operator(std::vector<SideFault>& kinds) {
  for (const std::string_view target : {"managed_etcd_follower", "managed_etcd_leader"}) {
    kinds.push_back({.kind = types::power_off, .target = target, .length = Length::long_one});
    kinds.push_back({.kind = types::packet_loss, .target = target, .length = Length::long_one});
    kinds.push_back({.kind = types::slow_disk, .target = target, .length = Length::long_one});
    kinds.push_back({.kind = types::stop_process, .target = target, .process = "etcd", .length = Length::long_one});
    kinds.push_back({.kind = types::runtime_stopped, .target = target, .length = Length::long_one});
    for (const fault::Kind word : {types::delete_pods, types::fail_pods}) {
      kinds.push_back({.kind = word, .target = target, .process = "etcd", .length = Length::of_its_own});
    }
  }
  // During a recovery there is no leader.
  kinds.push_back({.kind = types::delete_pods, .target = "all_workers", .process = "etcd", .length = Length::of_its_own});
  kinds.push_back({.kind = types::add_etcd, .target = "one_worker", .length = Length::long_one});
  kinds.insert(kinds.end(), 2, {.kind = types::etcd_times_out, .target = "all_workers", .length = Length::long_one});
  kinds.insert(kinds.end(), 2, {.kind = types::backup_store, .target = "control_plane_0", .length = Length::long_one});
  kinds.push_back(
      {.kind = types::backup_store, .target = "control_plane_0", .length = Length::long_one, .key = "trouble", .value = "hiccuping"});
}

std::vector<StepFault> step_faults_for_etcd_operator(const TimedStep& step, const Scenario& scenario) {
  const bool has_no_leader =
      step.trigger.find(":re") != std::string::npos || step.trigger.ends_with(":quorum_lost") || step.trigger.ends_with(":no_backup");
  const bool has_no_pods = step.trigger.ends_with(":recovery_step:restore");
  std::vector<StepFault> step_faults;
  if (!has_no_pods) step_faults.push_back(step_fault_of(0.6, types::delete_pods, "all_workers", 0, "etcd"));
  for (const std::string& worker : each_of("worker", scenario.topology.workers)) {
    step_faults.push_back(step_fault_of(has_no_leader ? 0.6 : 1.2, types::power_off, worker, noticed_graces));
  }
  if (has_no_leader) {
    if (!has_no_pods) step_faults.push_back(step_fault_of(1, types::disk_full, "all_workers", hiccup_graces));
    step_faults.push_back(step_fault_of(1, types::power_off, "all_workers", hiccup_graces));
    return step_faults;
  }
  step_faults.push_back(step_fault_of(0.7, types::stop_process, "managed_etcd_leader", hiccup_graces, "etcd"));
  if (scenario.controllers.managed_etcd().value().size > 1) {
    step_faults.push_back(step_fault_of(0.7, types::partition, "managed_etcd_follower", hiccup_graces));
  }
  return step_faults;
}

void add_for_etcd(std::vector<ChangeOfMind>& all, const Scenario& scenario) {
  const auto etcd = scenario.controllers.managed_etcd();
  if (!etcd) return;
  const Fault request = optional_fault(types::change_etcd, "all_workers");
  all.push_back(for_a_while("the etcd cluster paused", request, "paused", true, false));
  const Fault* const resized = last_with(scenario, "size");
  const std::uint32_t size = resized == nullptr ? etcd->size : resized->settings.count("size").value_or(etcd->size);
  for (const std::uint32_t other : {1U, 3U, 5U}) {
    if (other != size && other <= scenario.topology.workers) {
      all.push_back(for_a_while("the etcd cluster's size set to " + std::to_string(other), request, "size", other, size));
    }
  }
}

/// If so, the operator must not be made to sign certificates.
bool has_wrong_operator_clock(const Scenario& scenario) {
  return std::ranges::any_of(scenario.faults, [](const Fault& fault) {
    return fault.settings.has("offset") && fault.process.value_or("etcd_operator") == "etcd_operator";
  });
}

std::string managed_etcd_by_tls(Scenario& scenario, Random&) {
  const auto settings = scenario.controllers.managed_etcd();
  if (!settings || settings->tls || has_wrong_operator_clock(scenario)) return "";
  scenario.controllers.settings.at("etcd_operator").set("tls", true);
  return "with TLS between the operator's members";
}

/// An upgrade of etcd can be rolled back only while some member still has the old version.
bool delays_taking_back(const Scenario& scenario) {
  const auto comes_between = [](const Fault& before, const Fault& fault) {
    return fault.settings.text("version") == "first" && before.kind->word != fault.kind->word && before.is_optional.value_or(false);
  };
  return std::adjacent_find(scenario.faults.begin(), scenario.faults.end(), comes_between) != scenario.faults.end();
}

/// A hindered etcd operator may not have repaired one loss of data by the time that the scenario sets for the next.
bool hurries_hindered_operator(const Scenario& scenario) {
  bool is_hindered = false, has_lost = false;
  for (const Fault& fault : scenario.faults) {
    if (fault.when == scenario::recovered) is_hindered = has_lost = false;
    is_hindered = is_hindered || fault.until_recovered.value_or(false) || (fault.process == "etcd_operator" && fault.duration);
    if (!fault.effects().has_any(history::data_lost)) continue;
    const language::TimeSpan wait = fault.after.value_or(fault.at.value_or(language::TimeSpan()));
    const bool comes_at_once = fault.when || (wait.multiples.empty() && wait.fixed < std::chrono::seconds(1));
    if (std::exchange(has_lost, true) && is_hindered && !comes_at_once) return true;
  }
  return false;
}

/// When the members do not answer, their watcher tries any worker, and might find the restored copy of the cluster there.
bool hits_members_beside_copy(const Scenario& scenario) {
  const auto hits_members = [](const Fault& fault) {
    return fault.is_optional.value_or(false) && fault.effects().has(history::Effect::member_hit) &&
           !fault.effects().has_any({history::Effect::backups_troubled, history::Effect::restore_asked});
  };
  return std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.settings.has("into"); }) &&
         std::ranges::any_of(scenario.faults, hits_members);
}

class EtcdOperatorHints final : public Hints {
 public:
  void add_side_faults(std::vector<SideFault>& all, const Scenario& scenario) const override {
    if (scenario.controllers.managed_etcd()) add_for_etcd_operator(all);
  }

  /// Also adds timeouts for the members of the cluster's own etcd, if an upgrade replaces them.
  void add_failing_helpers(std::vector<Fault>& all, const Scenario& scenario, std::optional<runtime::Ratio> chance) const override {
    if (std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.effects().has(history::Effect::steps_unsure); })) return;
    if (scenario.controllers.managed_etcd()) all.push_back(hitting(optional_fault(types::etcd_times_out, "all_workers"), chance));
    if (std::ranges::any_of(scenario.releases, [](const auto& release) { return !release.etcd.empty(); })) {
      all.push_back(hitting(optional_fault(types::etcd_times_out, "all_etcd"), chance));
    }
  }

  void add_to_fault_profile(FaultProfile fault_profile, std::vector<Fault>& all, const Scenario& scenario, Random& random) const override {
    const auto troubles_store = [](const Fault& fault) { return fault.effects().has(history::Effect::backups_troubled); };
    const auto etcd = scenario.controllers.managed_etcd();
    if (fault_profile != FaultProfile::bad || !etcd || !etcd->backup_every || std::ranges::any_of(scenario.faults, troubles_store) ||
        !random.chance({1, 2})) {
      return;
    }
    all.push_back(optional_fault(types::backup_store, "control_plane_0"));
    all.back().settings.set("trouble", std::string(random.chance({2, 3}) ? "hiccuping" : "unlisted"));
  }

  std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) const override {
    return step.trigger.starts_with("etcd_operator:") ? step_faults_for_etcd_operator(step, scenario) : std::vector<StepFault>();
  }

  std::string setting_of(const TimedStep& step, const Scenario& scenario) const override {
    const auto etcd = scenario.controllers.managed_etcd();
    if (!etcd || !step.trigger.starts_with("etcd_operator:")) return "";
    std::string sizes = std::to_string(etcd->size);
    for (const Fault& fault : scenario.faults) {
      if (const auto size = fault.is(types::change_etcd) ? fault.settings.count("size") : std::nullopt) {
        sizes += " to " + std::to_string(*size);
      }
    }
    return sizes + (step.trigger.find(":recovery_") != std::string::npos && etcd->backup_every ? " with backups" : "");
  }

  bool is_routine(const TimedStep& step) const override { return step.trigger.starts_with("etcd_operator:backup_"); }

  void add_changes_of_mind(std::vector<ChangeOfMind>& all, const Scenario& scenario) const override { add_for_etcd(all, scenario); }

  void add_cluster_changes(std::vector<ClusterChange>& all) const override { all.push_back({managed_etcd_by_tls, {1, 4}, {1, 8}}); }

  using Hints::is_fair;
  bool is_fair(const Scenario& variation, const Scenario& base) const override {
    if ((hits_members_beside_copy(variation) && !hits_members_beside_copy(base)) || delays_taking_back(variation)) return false;
    return !base.controllers.managed_etcd() || !hurries_hindered_operator(variation) || hurries_hindered_operator(base);
  }

  /// The etcd operator cannot tolerate a wrong clock if it signs certificates.
  bool bears_wrong_clock(const Scenario& scenario, std::string_view controller) const override {
    const auto etcd = scenario.controllers.managed_etcd();
    return controller != "etcd_operator" || !etcd || !etcd->tls;
  }

  BeyondRepair beyond_repair(const check::JudgedRun& run) const override { return {suites::etcd_operator::why_beyond_repair(run)}; }
};

}  // namespace
}  // namespace skidpad::explore

const skidpad::explore::Hints& skidpad::suites::etcd_operator::hints() {
  static const explore::EtcdOperatorHints all;
  return all;
}
