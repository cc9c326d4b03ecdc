/// @file judges.hpp
/// The guarantees of scaling. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/suites/scaling/events.hpp"

namespace skidpad::suites::scaling {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType scaled_by_policy, load_balanced;
}

}  // namespace skidpad::suites::scaling
