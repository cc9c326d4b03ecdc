#include "harness/explore/hard_days.hpp"

#include <algorithm>

#include "harness/explore/wrong_clocks.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using runtime::Random;
using runtime::Ratio;
using scenario::Fault;
using scenario::Scenario;

namespace {

/// Faults wait for them. An operator tells of a step when its write was acknowledged; if that is done and not answered, nobody tells.
bool needs_its_events(const Scenario& scenario, const std::string& controller) {
  const auto waits = [&](const Fault& fault) { return fault.when.value_or("").starts_with(controller + ":"); };
  return controller != "node_healer" && std::any_of(scenario.faults.begin(), scenario.faults.end(), waits);
}

/// @param chance  none: each different call, once
Fault hitting(Fault fault, std::optional<Ratio> chance) {
  if (chance) fault.settings.set("chance", *chance);
  else fault.settings.set("each_once", true);
  return fault;
}

/// On every node where it may come to lead.
Fault trouble_with_calls(const std::string& controller, const char* how, std::optional<Ratio> chance) {
  Fault fault = optional_fault("disturb_calls", "all_control_planes", controller);
  fault.settings.set("how", std::string(how));
  fault.settings.set("spare_leases", true);
  return hitting(std::move(fault), chance);
}

/// After a timeout a controller cannot know that nothing happened, and may take the step for done.
const char* draw_error(Random& random) { return random.chance({1, 2}) ? "failing" : "timed_out"; }

/// Of the machine provider, and of the members of etcd that an operator looks after.
std::vector<Fault> trouble_with_helpers(const Scenario& scenario, std::optional<Ratio> of_provider, std::optional<Ratio> of_etcd) {
  std::vector<Fault> faults;
  const bool uses_provider = scenario.controllers.node_healer() || scenario.controllers.runs("version_operator");
  if (uses_provider && !has_provider_trouble(scenario)) faults.push_back(hitting(optional_fault("machines_unreliable", "any_node"), of_provider));
  const auto troubles_members = [](const Fault& fault) { return fault.effects().has(history::Effect::steps_unsure); };
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), troubles_members)) return faults;
  if (scenario.controllers.etcd_operator()) faults.push_back(hitting(optional_fault("etcd_times_out", "all_workers"), of_etcd));
  const bool upgrades_etcd = std::any_of(scenario.releases.begin(), scenario.releases.end(), [](const auto& release) { return !release.etcd.empty(); });
  if (upgrades_etcd) faults.push_back(hitting(optional_fault("etcd_times_out", "all_etcd"), of_etcd));
  return faults;
}

/// Either the API fails or the others do: an error that a controller passes over shows only if no second one makes it try again.
std::vector<Fault> second_tries(const Scenario& scenario, Random& random) {
  std::vector<Fault> faults = trouble_with_helpers(scenario, std::nullopt, std::nullopt);
  if (!faults.empty() && random.chance({1, 3})) return faults;
  faults.clear();
  for (const std::string& controller : controllers_of(scenario)) {
    faults.push_back(trouble_with_calls(controller, draw_error(random), std::nullopt));
    // What is read at every look has failed once long before it matters. But so many failures at each step would use up a short deadline.
    if (!progress_deadline_of(scenario, controller)) faults.back().settings.set("reads_again", true);
    else faults.push_back(trouble_with_calls(controller, "failing", Ratio{1, 25}));
  }
  if (scenario.topology.hosting == scenario::Hosting::self_hosted) faults.push_back(trouble_with_calls("checkpointer", draw_error(random), std::nullopt));
  return faults;
}

/// A version operator that keeps ending is taken for a bad release, and from some there is no way back.
std::vector<std::string> who_may_keep_ending(const Scenario& scenario) {
  const bool has_flaw = std::any_of(scenario.releases.begin(), scenario.releases.end(), [](const auto& release) { return release.flaw.has_value(); });
  return has_flaw ? std::vector<std::string>() : controllers_of(scenario);
}

std::vector<Fault> at_each_write(const char* kind, const Scenario& scenario, Random& random) {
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
    faults.push_back(optional_fault("process_clock_jump", "all_control_planes", controller));
    faults.back().settings.set("offset", rounded(long_tailed(random, 5min, 1h)));
  }
  return faults;
}

std::vector<Fault> bad_day(const Scenario& scenario, Random& random) {
  std::vector<Fault> faults = trouble_with_helpers(scenario, Ratio{1, 4}, Ratio{1, 2});
  if (random.chance({1, 3})) faults.clear();
  for (const std::string& controller : controllers_of(scenario)) {
    const char* const error = draw_error(random);
    faults.push_back(trouble_with_calls(controller, error, Ratio{1, random.chance({1, 2}) ? 8U : 20U}));
    if (random.chance({2, 3})) faults.push_back(trouble_with_calls(controller, "answer_lost", Ratio{1, 4}));
  }
  if (scenario.topology.hosting == scenario::Hosting::self_hosted && random.chance({2, 3})) faults.push_back(trouble_with_calls("checkpointer", "failing", Ratio{1, 8}));
  const auto troubles_store = [](const Fault& fault) { return fault.effects().has(history::Effect::backups_troubled); };
  const auto managed_etcd = scenario.controllers.etcd_operator();
  if (managed_etcd && managed_etcd->backup_every && std::none_of(scenario.faults.begin(), scenario.faults.end(), troubles_store) && random.chance({1, 2})) {
    faults.push_back(optional_fault("backup_store", "control_plane_0"));
    faults.back().settings.set("trouble", std::string(random.chance({2, 3}) ? "hiccuping" : "unlisted"));
  }
  const std::uint32_t workers_to_spare = scenario.workload.deployments.empty() ? 1 : 3;
  if (scenario.controllers.runs("version_operator") && scenario.topology.workers >= workers_to_spare && random.chance({1, 2})) faults.push_back(optional_fault("drain_node", "one_worker"));
  return faults;
}

/// What other people have left where controllers work.
void add_bystanders(std::vector<Fault>& faults, const Scenario& scenario, Random& random) {
  if (scenario.topology.hosting == scenario::Hosting::self_hosted && random.chance({1, 3})) faults.push_back(optional_fault("stray_files", "all_control_planes"));
  if (scenario.controllers.node_healer() && scenario.topology.workers > 0 && random.chance({1, 4})) faults.push_back(optional_fault("name_taken", "all_workers"));
}

std::vector<Fault> faults_of(Day day, const Scenario& scenario, Random& random) {
  switch (day) {
    case Day::second_tries: return second_tries(scenario, random);
    case Day::crashes: return at_each_write("kill_at_each_write", scenario, random);
    case Day::handovers: return at_each_write("stop_at_each_write", scenario, random);
    case Day::lost_answers: return lost_answers(scenario, random);
    case Day::absences:
    case Day::much_later:
    case Day::with_a_past: return {};
    case Day::bad: break;
  }
  return bad_day(scenario, random);
}

}  // namespace

std::string_view name_of(Day day) {
  switch (day) {
    case Day::second_tries: return "a day of second tries";
    case Day::crashes: return "a day of crashes";
    case Day::handovers: return "a day of handovers";
    case Day::lost_answers: return "a day of lost answers and wrong clocks";
    case Day::absences: return "a day of absences";
    case Day::much_later: return "much later";
    case Day::with_a_past: return "with a past";
    case Day::bad: break;
  }
  return "a bad day";
}

Scenario prepared_for(std::span<const Day> days, Scenario scenario) {
  const bool ends_controllers = std::any_of(days.begin(), days.end(), [](Day day) { return day == Day::crashes || day == Day::handovers; });
  if (ends_controllers && !who_may_keep_ending(scenario).empty() && !scenario.topology.restart_wait_max) scenario.topology.restart_wait_max = rounded(1s);
  return scenario;
}

std::vector<Fault> draw_day(Day day, const Scenario& scenario, Duration own_faults_last, const TimerValue& timer_value, Random& random) {
  std::vector<Fault> faults = faults_of(day, scenario, random);
  if (!faults.empty()) add_bystanders(faults, scenario, random);
  const int graces = scenario.controllers.runs("version_operator") ? 120 : 80;  // a healer that fails at each step waits ever longer; an upgrade has more steps
  const Duration limit = std::min<Duration>(own_faults_last + graces * timer_value(language::Timer::node_monitor_grace_period), 15min);
  for (Fault& fault : faults) {
    fault.after = rounded(10ms);
    fault.duration = rounded(limit);
    fault.until_recovered = true;
  }
  // They stay in the API all day, where a controller may count them, wait for them, or take them for pods that run.
  if (!faults.empty() && !scenario.workload.deployments.empty() && random.chance({1, 3})) {
    faults.push_back(optional_fault("fail_pods", "worker_with_workload", "workload"));
    faults.back().after = rounded(10ms);
  }
  return faults;
}

}  // namespace skidpad::explore
