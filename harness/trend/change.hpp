/// @file change.hpp
/// Decides whether a number changed from one night on, or is only noisy. A permutation test, so nothing is assumed about the shape of the
/// noise.
/// Promise: if nights differ by chance alone, at most one series in a hundred is reported as changed, whatever its length, outliers, ties
/// and gaps. This accounts for all the nights at which it could have changed. Equal input gives equal answers.
/// Assumed: without a change, any order of the nights is equally likely. A number that drifts, or follows the day of the week, counts as
/// changed.
/// Limits: few nights prove little. A lasting change is detected when it is 3 nights old in a series of 30, or 5 in 11.
/// @par Source  permutation of the maximal standardised difference of means, as in Bai and Perron's binary segmentation; a change that was
/// later reverted is looked for as in Olshen et al. 2004 (circular binary segmentation).
#pragma once

#include <cstddef>
#include <vector>

namespace skidpad::trend {

struct Change {
  std::size_t at = 0;   ///< the first night of the new state
  double before = 0;    ///< typical value between the previous change and this one: a median, or a share
  double after = 0;     ///< from here to the next change
  double chance = 0;    ///< probability of so clear a change in noise alone
};

/// How often noise alone may be mistaken for a change: as one step, and as a step that is later reverted.
struct FalseCalls {
  double step = 0;
  double there_and_back = 0;
};

/// The rates for the three numbers that are tracked for each series; together below 1 %.
inline constexpr FalseCalls recovery_false_calls{0.004, 0.001}, verdict_false_calls{0.003, 0.0005}, flake_false_calls{0.001, 0};

/// @param values  one for each night, in order
std::vector<Change> find_changes(const std::vector<double>& values, FalseCalls false_calls = recovery_false_calls);

/// A number of runs, out of a total, in one night.
struct Share {
  double count = 0;
  double of = 0;   ///< more than 0
};
std::vector<Change> find_changes(const std::vector<Share>& shares, FalseCalls false_calls = verdict_false_calls);

/// 0 if there are no values.
double median_of(std::vector<double> values);

}  // namespace skidpad::trend
