#include "harness/suites/self_hosting/suite.hpp"

#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/self_hosting/faults.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {

const Suite& suite() {
  using namespace guarantee;
  using namespace fault::types;
  static const Suite described{
      .name = "self hosting",
      .guarantees = {&checkpoints_settled, &bootstrapped, &pivoted_when_ready, &no_double_control_plane, &secrets_private,
                     &checkpoints_follow, &rescues_patient, &etcd_handed_over, &certificates_renewed, &bootstrapper_exact},
      .waivers = waivers(),
      .event_formats = event_formats,
      .watcher = watcher_for,
      .faults = {bind_pod, mislead_checkpointer, stray_files, stray_secret, no_scheduler},
      .hints = &hints(),
  };
  return described;
}

}  // namespace skidpad::suites::self_hosting
