/// @file renewals.hpp
/// A step can rotate a password, or restart pods by a time in their template. Such a value differs in every run, so only its change can be compared.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/learned.hpp"

namespace skidpad::operators {

/// "OBJECT PATH" of the values in Secrets, and the annotations of pod templates, that both snapshots have and that differ. Sorted.
std::vector<std::string> renewed_values(const history::Snapshot& before, const history::Snapshot& after, const Learned& learned);

/// Adds those that every undisturbed run renewed in this step and the trial did not, unless they differ anyway.
void add_lost_renewals(std::vector<Difference>& found, const Learned& learned, std::int64_t step, const history::Snapshot& snapshot, const TrialPast& past);

}  // namespace skidpad::operators
