/// @file repeated_runs.hpp
/// Repeats simulated runs, which give the same record on every machine. This exposes records that were invented, or altered by someone who
/// has the signing key.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/gate/decision.hpp"

namespace skidpad::cli {

struct Repetition {
  std::size_t count = 0;                 ///< the number of repeated runs
  std::optional<gate::Refusal> refusal;  ///< for the first run that differs
};

/// @param count_max  how many simulated runs to repeat. They are drawn at random, so that nobody can predict which
Repetition repeat_runs(const Installation& installation, const gate::ExpectedRuns& expected, std::vector<gate::Evidence> runs,
                       std::size_t count_max);

}  // namespace skidpad::cli
