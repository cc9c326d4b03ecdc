#include "harness/explore/unfit_guarantees.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::explore {

namespace {

bool has_trait(std::string_view guarantee, check::Trait trait) {
  return check::find_guarantee_type(guarantee) != nullptr && check::find_guarantee_type(guarantee)->has(trait);
}

}  // namespace

bool needs_peace(std::string_view guarantee) { return has_trait(guarantee, check::needs_peace); }

bool is_about_the_end(std::string_view guarantee) { return has_trait(guarantee, check::about_the_end); }

void expect_no(scenario::Scenario& scenario, bool (*is_unfit)(std::string_view)) {
  std::erase_if(scenario.expect.guarantees, is_unfit);
  // A scenario has to expect something.
  if (scenario.expect.guarantees.empty()) scenario.expect.guarantees.emplace_back(suites::core::guarantee::nothing_left_behind.name);
}

}  // namespace skidpad::explore
