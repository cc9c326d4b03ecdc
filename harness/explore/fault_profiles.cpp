#include "harness/explore/fault_profiles.hpp"

#include <algorithm>

#include "harness/explore/hints.hpp"
#include "harness/explore/wrong_clocks.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using runtime::Random;
using runtime::Ratio;
using scenario::Fault;
using scenario::Scenario;

namespace {

/// Whether faults wait for this controller's Events. An operator reports a step once its write is acknowledged, so if the write takes
/// effect but the response is lost, there is no Event.
bool needs_its_events(const Scenario& scenario, const std::string& controller) {
  const auto waits = [&](const Fault& fault) { return fault.when.value_or("").starts_with(controller + ":"); };
  return controller != cluster::word_for(cluster::Duty::replaces_nodes) &&
         std::any_of(scenario.faults.begin(), scenario.faults.end(), waits);
}

/// Faults for calls to the machine provider, and to the other services that controllers work on.
std::vector<Fault> trouble_with_helpers(const Scenario& scenario, std::optional<Ratio> of_provider, std::optional<Ratio> of_others) {
  std::vector<Fault> faults;
  if (uses_provider(scenario) && !has_provider_trouble(scenario)) {
    faults.push_back(hitting(optional_fault(types::machines_unreliable, "any_node"), of_provider));
  }
  for (const Hints* const suite : hints()) suite->add_failing_helpers(faults, scenario, of_others);
  return faults;
}

/// Either API calls fail or the other calls do: an error that a controller ignores shows only if no second error makes it retry.
std::vector<Fault> second_tries(const Scenario& scenario, Random& random) {
  std::vector<Fault> faults = trouble_with_helpers(scenario, std::nullopt, std::nullopt);
  if (!faults.empty() && random.chance({1, 3})) return faults;
  faults.clear();
  for (const std::string& controller : controllers_of(scenario)) {
    faults.push_back(trouble_with_calls(controller, draw_error(random), std::nullopt));
    // A read in every reconcile would use up its one failure long before it matters, so reads fail again. But that many failures at each
    // step would exceed a short progress deadline.
    if (!progress_deadline_of(scenario, controller)) faults.back().settings.set("reads_again", true);
    else faults.push_back(trouble_with_calls(controller, "failing", Ratio{1, 25}));
  }
  for (const Hints* const suite : hints()) suite->add_to_fault_profile(FaultProfile::second_tries, faults, scenario, random);
  return faults;
}

/// A version operator that keeps crashing is taken for a bad release, and some releases cannot be rolled back.
std::vector<std::string> who_may_keep_ending(const Scenario& scenario) {
  const bool has_flaw =
      std::any_of(scenario.releases.begin(), scenario.releases.end(), [](const auto& release) { return release.flaw.has_value(); });
  return has_flaw ? std::vector<std::string>() : controllers_of(scenario);
}

std::vector<Fault> at_each_write(fault::Kind kind, const Scenario& scenario, Random& random) {
  std::vector<Fault> faults;
  for (const std::string& controller : who_may_keep_ending(scenario)) {
    faults.push_back(optional_fault(kind, "all_control_planes", controller));
    const bool is_lost = random.chance({1, 2}) || needs_its_events(scenario, controller);
    faults.back().settings.set("write_is", std::string(is_lost ? "lost" : "done"));
  }
  return faults;
}

std::vector<Fault> lost_answers(const Scenario& scenario, Random& random) {
  std::vector<Fault> faults = trouble_with_helpers(scenario, Ratio{1, 4}, Ratio{1, 2});
  for (const std::string& controller : controllers_of(scenario)) {
    if (!needs_its_events(scenario, controller)) faults.push_back(trouble_with_calls(controller, "answer_lost", std::nullopt));
    if (!bears_wrong_clock(scenario, controller)) continue;
    faults.push_back(optional_fault(types::process_clock_jump, "all_control_planes", controller));
    faults.back().settings.set("offset", rounded(long_tailed(random, 5min, 1h)));
  }
  return faults;
}

std::vector<Fault> random_failures(const Scenario& scenario, Random& random) {
  std::vector<Fault> faults = trouble_with_helpers(scenario, Ratio{1, 4}, Ratio{1, 2});
  if (random.chance({1, 3})) faults.clear();
  for (const std::string& controller : controllers_of(scenario)) {
    const char* const error = draw_error(random);
    faults.push_back(trouble_with_calls(controller, error, Ratio{1, random.chance({1, 2}) ? 8U : 20U}));
    if (random.chance({2, 3})) faults.push_back(trouble_with_calls(controller, "answer_lost", Ratio{1, 4}));
  }
  for (const Hints* const suite : hints()) suite->add_to_fault_profile(FaultProfile::bad, faults, scenario, random);
  return faults;
}

std::vector<Fault> faults_of(FaultProfile fault_profile, const Scenario& scenario, Random& random) {
  switch (fault_profile) {
    case FaultProfile::second_tries: return second_tries(scenario, random);
    case FaultProfile::crashes: return at_each_write(types::kill_at_each_write, scenario, random);
    case FaultProfile::handovers: return at_each_write(types::stop_at_each_write, scenario, random);
    case FaultProfile::lost_answers: return lost_answers(scenario, random);
    case FaultProfile::absences:
    case FaultProfile::much_later:
    case FaultProfile::with_a_past: return {};
    case FaultProfile::bad: break;
  }
  return random_failures(scenario, random);
}

}  // namespace

Fault hitting(Fault fault, std::optional<Ratio> chance) {
  if (chance) fault.settings.set("chance", *chance);
  else fault.settings.set("each_once", true);
  return fault;
}

Fault trouble_with_calls(const std::string& controller, const char* how, std::optional<Ratio> chance) {
  Fault fault = optional_fault(types::disturb_calls, "all_control_planes", controller);
  fault.settings.set("how", std::string(how));
  fault.settings.set("spare_leases", true);
  return hitting(std::move(fault), chance);
}

const char* draw_error(Random& random) { return random.chance({1, 2}) ? "failing" : "timed_out"; }

std::string_view name_of(FaultProfile fault_profile) {
  switch (fault_profile) {
    case FaultProfile::second_tries: return "fault profile \"each call fails once\"";
    case FaultProfile::crashes: return "fault profile \"controller crashes\"";
    case FaultProfile::handovers: return "fault profile \"leader changes\"";
    case FaultProfile::lost_answers: return "fault profile \"lost responses and clock skew\"";
    case FaultProfile::absences: return "fault profile \"node outages\"";
    case FaultProfile::much_later: return "much later";
    case FaultProfile::with_a_past: return "with a past";
    case FaultProfile::bad: break;
  }
  return "fault profile \"random errors\"";
}

Scenario prepared_for(std::span<const FaultProfile> fault_profiles, Scenario scenario) {
  const bool ends_controllers = std::any_of(fault_profiles.begin(), fault_profiles.end(), [](FaultProfile fault_profile) {
    return fault_profile == FaultProfile::crashes || fault_profile == FaultProfile::handovers;
  });
  if (ends_controllers && !who_may_keep_ending(scenario).empty() && !scenario.topology.restart_wait_max) {
    scenario.topology.restart_wait_max = rounded(1s);
  }
  return scenario;
}

std::vector<Fault> draw_fault_profile(FaultProfile fault_profile, const Scenario& scenario, Duration own_faults_last,
                                      const TimerValue& timer_value, Random& random) {
  std::vector<Fault> faults = faults_of(fault_profile, scenario, random);
  for (const Hints* const suite : faults.empty() ? std::span<const Hints* const>() : hints()) {
    suite->add_bystanders(faults, scenario, random);
  }
  // A healer that fails at each step backs off ever longer; an upgrade has more steps.
  const int graces = scenario.controllers.have(cluster::Duty::upgrades_cluster) ? 120 : 80;
  const Duration limit = std::min<Duration>(own_faults_last + graces * timer_value(language::Timer::node_monitor_grace_period), 15min);
  for (Fault& fault : faults) {
    fault.after = rounded(10ms);
    fault.duration = rounded(limit);
    fault.until_recovered = true;
  }
  // Failed pods stay in the API for the whole profile, where a controller may count them, wait for them, or take them for running pods.
  if (!faults.empty() && !scenario.workload.deployments.empty() && random.chance({1, 3})) {
    faults.push_back(optional_fault(types::fail_pods, "worker_with_workload", "workload"));
    faults.back().after = rounded(10ms);
  }
  return faults;
}

}  // namespace skidpad::explore
