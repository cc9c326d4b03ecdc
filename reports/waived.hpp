/// @file waived.hpp
/// What was waived and how much was judged, in the same words for every report.
#pragma once

#include "harness/check/verdict.hpp"

namespace skidpad::reports {

/// "quorum_taken, for power_off-1: from 70 s to 95 s: fewer than 2 of 3 members of etcd were healthy"
std::string in_words(const check::Waived& waived);

/// "83 %", never rounded up to "100 %"; "" for a guarantee that is not about a length of time.
std::string judged_share(const check::Guarantee& guarantee);

}  // namespace skidpad::reports
