#include "harness/explore/old_age.hpp"

#include <algorithm>

#include "harness/explore/side_faults.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

std::optional<scenario::Fault> draw_skip(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random) {
  constexpr Duration shortest = std::chrono::hours(1);
  Duration longest = std::chrono::days(30);
  for (const auto& lifetime : {scenario.topology.certificate_lifetime, scenario.topology.authority_lifetime}) {
    if (lifetime) longest = std::min(longest, language::resolve(*lifetime, timer_value) / 4);
  }
  if (longest <= shortest) return std::nullopt;
  scenario::Fault skip = optional_fault(types::skip_time, "all_nodes");
  skip.when = scenario::recovered;
  skip.settings.set("by", rounded(std::chrono::floor<std::chrono::minutes>(long_tailed(random, shortest, longest))));
  return skip;
}

std::optional<scenario::Fault> hiccup_for(const scenario::Scenario& scenario, const TimerValue& timer_value) {
  if (scenario.topology.workers < 2) return std::nullopt;
  scenario::Fault hiccup = optional_fault(types::power_off, "one_worker");
  const auto names_worker = [](const scenario::Fault& fault) {
    return fault.target.choice == language::Target::Choice::indexed && fault.target.role == language::Role::worker;
  };
  if (const auto first = std::ranges::find_if(scenario.faults, names_worker); first != scenario.faults.end()) hiccup.target = first->target;
  hiccup.duration = rounded(3 * timer_value(language::Timer::node_monitor_grace_period) / 2);
  return hiccup;
}

}  // namespace skidpad::explore
