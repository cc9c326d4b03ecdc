/// @file agreement.hpp
/// The table of agreement: the same scenarios on several drivers, side by side.
/// Promise: a run that is missing or not applicable is shown as such, and is never counted as agreeing.
#pragma once

#include "harness/night/run_set.hpp"

namespace skidpad::night {

struct Agreement {
  std::string markdown;
  std::size_t disagreement_count = 0;  ///< scenarios whose verdicts differ
};

Agreement compare_runs(const std::vector<RunSet>& sets);

}  // namespace skidpad::night
