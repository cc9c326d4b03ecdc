/// @file renewals.hpp
/// Work in a step that leaves no comparable trace: rotating a password, renewing a checksum, replacing pods, or running a Job and removing
/// it. The values differ in every run, so only the fact that they changed can be compared.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// "OBJECT PATH" of the values that a step changes in every run, although the plain states do not show how. Sorted.
std::vector<std::string> renewed_values(const std::vector<PlainState>& before, const std::vector<PlainState>& after);

/// Adds what every undisturbed run renewed or temporarily created in this step, but the trial did not. Skips fields that already have a
/// difference.
void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const PlainState& state,
                       const TrialPast& past);

}  // namespace skidpad::operators
