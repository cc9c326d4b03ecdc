/// @file run_result.hpp
/// What one finished run showed: a line of results.jsonl.
/// Promise: a line that was written is read back unchanged; any other line gives one error that names the field.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/check/verdict.hpp"
#include "harness/history/night_results.hpp"
#include "harness/night/cell.hpp"

namespace skidpad::night {

struct RunResult {
  Cell cell;
  unsigned attempt = 1;
  check::Verdict verdict = check::Verdict::unknown;
  std::optional<double> recovery_seconds;
  std::optional<double> recovery_limit_seconds;
  std::optional<double> run_seconds;       ///< in the run's own time; none: it was never judged
  std::optional<double> wall_seconds;
  std::string started_at;                  ///< RFC 3339; "" if unknown, like all texts below
  std::vector<std::string> failed;         ///< names of guarantees
  std::string reason;                      ///< of the first guarantee that decided the verdict
  std::string directory;                   ///< of the run, relative to the night's folder
  std::string repeat_command;
  friend bool operator==(const RunResult&, const RunResult&) = default;
};

/// One line, with its newline.
std::string to_line(const RunResult& result);
/// Throws UsageError: "field: what is wrong", without file and line.
RunResult run_result_of(const history::NightResult& recorded);

/// What a run's own result.json says, for a cell and an attempt.
struct JudgedRun {
  RunResult result;
  bool is_whole = false;  ///< the run completed, and was not stopped
};
/// None if the text is not a result.json.
/// @param result_json  the file's text
std::optional<JudgedRun> read_judged_run(std::string_view result_json);

}  // namespace skidpad::night
