#include "harness/suites/health_checks/suite.hpp"

#include "harness/fault/fault_type.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/health_checks/judges.hpp"

namespace skidpad::suites::health_checks {

const Suite& suite() {
  using namespace guarantee;
  static const Suite described{
      .name = "health checks",
      .guarantees = {&health_reporters, &health_states_true, &healthy_left_alone, &unhealthy_replaced, &health_quorum_kept,
                     &replacements_limited, &replacements_audited, &host_loss_noticed, &bad_health_input_refused},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {break_pods, false_reports},
      .hints = &hints(),
  };
  return described;
}

}  // namespace skidpad::suites::health_checks
