/// @file run_set.hpp
/// Reads the verdicts and times of a directory of runs, to compare them with those of another.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.hpp"

namespace skidpad::night {

struct MeasuredRun {
  check::Verdict verdict = check::Verdict::unknown;
  std::string timer_profile;
  std::optional<double> recovery_seconds;
  double floor_seconds = 0;                        ///< 0: the run has no floor
  std::map<std::string, double> downtime_seconds;  ///< by probe
};

struct RunSet {
  std::string name;
  std::map<std::string, std::optional<MeasuredRun>> runs;  ///< by scenario; no value: it was planned, but has no result
};

/// Each directory is a run, holds runs, or is a night, in which case the last attempt counts. Throws UsageError if a directory has a
/// scenario twice.
std::vector<RunSet> read_run_sets(const std::vector<std::string>& directories);

}  // namespace skidpad::night
