/// @file change.hpp
/// Did a number move from one night on, or is it noise? A permutation test, so nothing is assumed about the shape of the noise.
/// Promise: on nights that differ by chance alone, at most one series in a hundred is said to have moved, whatever its length, outliers,
/// ties and gaps, with all places at which it could have moved accounted for. Equal input gives equal answers. Assumed: without a change
/// any order of the nights is as likely as any other. A number that drifts, or follows the day of the week, moves. The price: few nights
/// prove little. A lasting move shows when it is 3 nights old in 30, or 5 in 11.
/// @par Source  permutation of the maximal standardised difference of means, as in Bai and Perron's binary segmentation; a move that was
/// taken
///              back later is looked for as in Olshen et al. 2004 (circular binary segmentation).
#pragma once

#include <cstddef>
#include <vector>

namespace skidpad::trend {

struct Change {
  std::size_t at = 0;   ///< the first night of the new state
  double before = 0;    ///< typical value from the change before to this one: a median, or a share
  double after = 0;     ///< from here to the next change
  double chance = 0;    ///< of so clear a change in noise alone
};

/// How often noise alone may be taken for a change: as one step, and as a step there and back.
struct FalseCalls {
  double step = 0;
  double there_and_back = 0;
};

/// Of the three numbers that are followed for each series; together below 1 %.
inline constexpr FalseCalls recovery_false_calls{0.004, 0.001}, verdict_false_calls{0.003, 0.0005}, flake_false_calls{0.001, 0};

/// @param values  one for each night, in order
std::vector<Change> find_changes(const std::vector<double>& values, FalseCalls false_calls = recovery_false_calls);

/// So many of so many runs in one night.
struct Share {
  double count = 0;
  double of = 0;   ///< more than 0
};
std::vector<Change> find_changes(const std::vector<Share>& shares, FalseCalls false_calls = verdict_false_calls);

/// Of no values: 0.
double median_of(std::vector<double> values);

}  // namespace skidpad::trend
