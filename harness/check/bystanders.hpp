/// @file bystanders.hpp
/// Controllers leave alone what is not theirs. Reads the events `bystanders`, which faults that leave files or machines about record when they end.
/// Excused: what was on a disk that a fault wiped.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// Subject: fault id; harmed: [{"machine", "what"}].
inline constexpr char bystanders_event[] = "bystanders";

ConductResult check_bystanders_unharmed(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType bystanders_unharmed;
}

}  // namespace skidpad::check
