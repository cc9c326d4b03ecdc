/// @file older_spec.hpp
/// The deletions that even a careful controller makes while its cache shows an older specification of the same owner.
#pragma once

#include "harness/operators/baseline/turnover.hpp"

namespace skidpad::operators {

/// Counts the deletions between the disturbance `old_view` and the next rest for which all of this holds:
/// - the view shows one of the object's owners, and neither this run nor undisturbed ones had the object at that time;
/// - the garbage collector deleted it, or a call with a precondition did;
/// - it is not a claim or a Secret, whose contents would be lost.
/// @param object  a pattern, as in Learned
std::int64_t deletions_for_old_view(const check::Observed& run, const Learned& learned, const std::string& object,
                                    const Lifetimes& deleted);

}  // namespace skidpad::operators
