/// @file own_conduct.hpp
/// The guarantees by which any controller of the user's is judged, from the record of its calls.
#pragma once

#include "harness/check/guarantee_type.hpp"

namespace skidpad::suites::core {

bool is_trial(const check::Observed& run);

}  // namespace skidpad::suites::core

namespace skidpad::suites::core::guarantee {

extern const check::GuaranteeType only_lease_holder_writes, no_hot_loop, no_forbidden_call, comes_to_rest;

}  // namespace skidpad::suites::core::guarantee
