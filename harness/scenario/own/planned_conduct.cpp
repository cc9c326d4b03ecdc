#include "harness/scenario/own/planned_conduct.hpp"

#include "harness/cluster/own_controller.hpp"
#include "harness/scenario/own/controllers_under_trial.hpp"

namespace skidpad::scenario {

std::map<std::string, Conduct> conducts_of(const Scenario& scenario) {
  std::map<std::string, Conduct> all;
  for (const OwnDeployment& controller : scenario.trial ? controllers_under_trial(scenario) : scenario.controllers.own) {
    all[controller.name] = controller.conduct;
  }
  if (!scenario.controllers.runs(cluster::own_controller_word)) return all;
  const Settings& keys = scenario.controllers.settings.at(cluster::own_controller_word);
  Conduct& conduct = all[cluster::own_controller_word];
  conduct.limits = {keys.count("writes_per_second"), keys.span("rests_within"), keys.span("rests_for"), keys.span("steps_down_within")};
  const HealsNodes heals{keys.span(cluster::patience_key), keys.amount("max_unhealthy"), keys.count("at_once")};
  if (heals != HealsNodes()) conduct.heals_nodes = heals;
  return all;
}

std::optional<Duration> own_healer_wait(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value) {
  std::optional<Duration> wait;
  for (const auto& [name, conduct] : conducts_of(scenario)) {
    if (conduct.heals_nodes) {
      wait = std::max(wait.value_or(Duration::zero()), resolve(conduct.heals_nodes->unhealthy_after.value_or(TimeSpan()), timer_value));
    }
  }
  return wait;
}

history::ConductAsked as_recorded(const Conduct& conduct, const Topology& topology, const std::function<Duration(Timer)>& timer_value) {
  const auto in_ms = [&](const std::optional<TimeSpan>& span) {
    return span ? std::optional<std::int64_t>(resolve(*span, timer_value) / std::chrono::milliseconds(1)) : std::nullopt;
  };
  const ConductLimits& limits = conduct.limits;
  history::ConductAsked asked{.writes_per_second = limits.writes_per_second,
                              .rests_within_ms = in_ms(limits.rests_within),
                              .rests_for_ms = in_ms(limits.rests_for),
                              .steps_down_within_ms = in_ms(limits.steps_down_within),
                              .without_lease = limits.without_lease,
                              .periodic = limits.periodic,
                              .may_be_forbidden = limits.may_be_forbidden};
  if (const auto& heals = conduct.heals_nodes) {
    asked.heals_nodes = true;
    asked.unhealthy_after_ms = in_ms(heals->unhealthy_after);
    asked.at_once = heals->at_once;
    if (heals->max_unhealthy) {
      asked.max_unhealthy = static_cast<std::int64_t>(resolve(*heals->max_unhealthy, node_count(topology, Role::worker)));
    }
  }
  return asked;
}

void ask_for_conduct(const Scenario& scenario, history::Expectations& expectations) {
  if (conducts_of(scenario).empty()) return;
  // These guarantees make the verdict unknown if the record shows no trial.
  if (scenario.trial) expectations.guarantees.emplace_back(scenario.trial->disturb.empty() ? "no_panic" : "same_end_state");
  for (const char* const name : {"only_lease_holder_writes", "no_hot_loop", "no_forbidden_call", "comes_to_rest"}) {
    if (std::ranges::count(expectations.guarantees, name) == 0) expectations.guarantees.emplace_back(name);
  }
}

}  // namespace skidpad::scenario
