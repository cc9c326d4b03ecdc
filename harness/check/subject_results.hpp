/// @file subject_results.hpp
/// How each subject fared: the rows of the table that every report shows.
#pragma once

#include "harness/check/judged_run.hpp"
#include "harness/check/verdict.hpp"

namespace skidpad::check {

/// The exits of one container of a workload that no fault caused.
struct Restarts {
  std::string text;
  std::string log;  ///< below controller-logs/; "" if there is none
};

struct SubjectResult {
  std::string id;  ///< or "cluster", which counts nodes and is down without its API
  bool has_failed = false, rests_on_status = false, is_stand_in = false;
  std::int64_t lowest = 0, wanted = 0;
  std::vector<Interval> degraded, down, unobserved;
  bool is_healthy = true;                 ///< at the end
  std::optional<Duration> recovery_time;  ///< from the first fault; none if it was not disturbed, or is not healthy
  std::string evidence;
  std::vector<Restarts> restarts;
};

/// Failed subjects come first, then disturbed ones. The cluster is last. Empty if the record has no subjects.
std::vector<SubjectResult> subject_results(const JudgedRun& run, const std::vector<Guarantee>& guarantees);

/// Considers only subjects that no probe covers. Null if none of them was down.
const SubjectResult* longest_down_by_status(const std::vector<SubjectResult>& results);

}  // namespace skidpad::check
