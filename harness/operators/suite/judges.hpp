/// @file judges.hpp
/// The guarantees of a trial. They need no specification: undisturbed runs show what is right.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/operators/baseline/baseline.hpp"

namespace skidpad::suites::trials {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType same_end_state, no_extra_create_or_delete, no_orphan, no_stuck_finalizer, no_panic;
}

std::vector<Waiver> waivers();

}  // namespace skidpad::suites::trials
