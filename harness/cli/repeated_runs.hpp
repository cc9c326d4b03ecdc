/// @file repeated_runs.hpp
/// Makes simulated runs once more, which gives everybody the same record: what was invented, or altered by whoever has the key, shows.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/gate/decision.hpp"

namespace skidpad::cli {

struct Repetition {
  std::size_t count = 0;                 ///< of runs that were made again
  std::optional<gate::Refusal> refusal;  ///< of the first that differs
};

/// @param count_max  drawn at random from the simulated ones: nobody knows in advance which it will be
Repetition repeat_runs(const Installation& installation, const gate::ExpectedRuns& expected, std::vector<gate::Evidence> runs,
                       std::size_t count_max);

}  // namespace skidpad::cli
