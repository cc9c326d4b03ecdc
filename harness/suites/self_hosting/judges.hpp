/// @file judges.hpp
/// The guarantees of a control plane that hosts itself. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/self_hosting/events.hpp"

namespace skidpad::suites::self_hosting {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType checkpoints_settled, bootstrapped, pivoted_when_ready, no_double_control_plane, secrets_private,
    checkpoints_follow, rescues_patient, etcd_handed_over, certificates_renewed, bootstrapper_exact;
}

std::vector<Waiver> waivers();

/// How long an API server of this run may take from its start to its first answer.
inline Duration api_server_start_max(const Observed& run) {
  return run.has_real_api_server() ? real_api_server_start_max : Duration::zero();
}

}  // namespace skidpad::suites::self_hosting
