// When the waiver of scaling excuses a violation.
#include "harness/suites/scaling/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_scaling {
namespace {

using namespace scaling;

void write_late_start(Timeline& run, const Spot& spot) {
  run.add(0s, "cluster", OpenHosts{});
  run.add(spot.over(60s).begin, "Deployment/default/web", ScaledWorkload{.min = 1, .max = 1, .increment = 1, .replicas = 0});
  run.add(spot.over(60s).end, "Deployment/default/web", ScaledWorkload{.min = 1, .max = 1, .increment = 1, .replicas = 1});
}
const Offence late_start{&scaling::guarantee::scaled_by_policy, "late", write_late_start};

const Cases cases{
    {.waiver = "scaling_waits",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "health_checker"),
     .offence = late_start,
     .until = 1min + 15s},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_scaling
