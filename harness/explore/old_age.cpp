#include "harness/explore/old_age.hpp"

#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

std::optional<scenario::Fault> draw_skip(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random) {
  constexpr Duration shortest = std::chrono::hours(1);
  Duration longest = std::chrono::days(30);
  for (const auto& lifetime : {scenario.topology.certificate_lifetime, scenario.topology.authority_lifetime}) {
    if (lifetime) longest = std::min(longest, language::resolve(*lifetime, timer_value) / 4);
  }
  if (longest <= shortest) return std::nullopt;
  scenario::Fault skip = optional_fault("skip_time", "all_nodes");
  skip.when = scenario::recovered;
  skip.settings.set("by", rounded(std::chrono::floor<std::chrono::minutes>(long_tailed(random, shortest, longest))));
  return skip;
}

}  // namespace skidpad::explore
