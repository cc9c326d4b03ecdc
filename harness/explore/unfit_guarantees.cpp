#include "harness/explore/unfit_guarantees.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::explore {

bool needs_peace(std::string_view guarantee) {
  constexpr std::string_view all[] = {"controllers_up", "controllers_settle", "recovery_grace_kept", "bootstrapper_exact"};
  return std::ranges::find(all, guarantee) != std::end(all);
}

bool is_about_the_end(std::string_view guarantee) {
  constexpr std::string_view all[] = {"same_end", "nodes_replaced_exactly", "upgrade_completes", "upgrade_taken_back"};
  return std::ranges::find(all, guarantee) != std::end(all);
}

void expect_no(scenario::Scenario& scenario, bool (*is_unfit)(std::string_view)) {
  std::erase_if(scenario.expect.guarantees, is_unfit);
  if (scenario.expect.guarantees.empty()) scenario.expect.guarantees.emplace_back(suites::core::guarantee::nothing_left_behind.name);  // a scenario has to expect something
}

}  // namespace skidpad::explore
