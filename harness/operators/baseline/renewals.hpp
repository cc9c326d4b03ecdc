/// @file renewals.hpp
/// Work that a step leaves no comparable trace of. It can rotate a password, renew a checksum, replace pods, or run a Job and remove it.
/// The values differ in every run, so only their change can be compared.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// "OBJECT PATH" of the values that differ between the states before and after a step in every run, although the plain states do not show
/// how. Sorted.
std::vector<std::string> renewed_values(const std::vector<PlainState>& before, const std::vector<PlainState>& after);

/// Adds what every undisturbed run renewed, or created for a while, in this step and the trial did not, unless it differs anyway.
void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const PlainState& state,
                       const TrialPast& past);

}  // namespace skidpad::operators
