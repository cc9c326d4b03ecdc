#include "harness/explore/aim.hpp"

#include "harness/explore/unfit_guarantees.hpp"

namespace skidpad::explore {

using scenario::Scenario;

Scenario with_time_for_mishaps(Scenario scenario, const Sweep& sweep) {
  // A controller may lose its Lease, wait for its restart, and then begin its longest wait anew.
  const language::TimeSpan more = language::parse_time_span("1m + 90x healer_poll_interval").value.value();
  scenario.deadline = scenario.deadline + more;
  scenario.steady_state.within = scenario.steady_state.within + more;
  if (scenario.give_up_after) scenario.give_up_after = *scenario.give_up_after + more;
  scenario.behaviours.clear();
  scenario.expect = {.nodes_replaced = scenario.expect.nodes_replaced, .guarantees = scenario.expect.guarantees};
  expect_no(scenario, needs_peace);
  scenario.mishaps.insert(scenario.mishaps.end(), sweep.before.begin(), sweep.before.end());
  return scenario;
}

Scenario with_mishap(Scenario stem, const Sweep& sweep, const Aim& aim) {
  stem.mishaps.push_back(aim.mishap);
  stem.expect.end = sweep.end;
  return aim.is_after_faults ? stem : with_open_end(stem);
}

Scenario with_open_end(Scenario scenario) {
  scenario.expect.nodes_replaced.reset();
  scenario.expect.end.clear();
  expect_no(scenario, is_about_the_end);
  return scenario;
}

}  // namespace skidpad::explore
