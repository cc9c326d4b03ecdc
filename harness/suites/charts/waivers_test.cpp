// When the waiver of charts excuses a violation.
#include "harness/suites/charts/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_charts {
namespace {

void write_second_attempt(Timeline& run, const Spot& spot) {
  const Interval first = spot.span(1s);
  run.add(first.end, "step", history::HelmRan{.verb = "upgrade", .took = first.length(), .exited = true, .repeated = true, .why = "a hook failed"});
  run.add(first.end + 1min, "step", history::HelmRan{.verb = "upgrade", .exited = true});
}

const Cases cases{{.waiver = "helm_interrupted",
                   .impairment = fault_for(1min, "power_off", {"worker-1"}),
                   .offence = {&charts::guarantee::helm_succeeds, "first_attempt", write_second_attempt},
                   .until = 1min}};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_charts
