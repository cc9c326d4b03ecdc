/// @file judges.hpp
/// The guarantees of the health checker and its agents. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/health_checks/events.hpp"

namespace skidpad::suites::health_checks {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType health_reporters, health_states_true, healthy_left_alone, unhealthy_replaced, health_quorum_kept,
    replacements_limited, replacements_audited, host_loss_noticed, bad_health_input_refused;
}

std::vector<Waiver> waivers();

inline constexpr char checker_word[] = "health_checker";

// The parts of a member's subject.
inline std::string check_of(const std::string& subject) { return subject.substr(0, subject.rfind('/')); }
inline std::string member_of(const std::string& subject) { return subject.substr(subject.rfind('/') + 1); }

}  // namespace skidpad::suites::health_checks
