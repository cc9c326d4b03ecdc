/// @file night_results.hpp
/// Reads the folder of a night: night.json, and results.jsonl with a line for each finished run. docs/reference/formats.md has the format.
/// Promise: bad input gives one UsageError "FILE:LINE: field: what is wrong; expected ...". A truncated last line, as a killed night leaves
/// it, is skipped. So are fields that a later release adds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::history {

namespace night_file {
inline constexpr const char* header = "night.json";
inline constexpr const char* results = "results.jsonl";
inline constexpr const char* runs = "runs";  ///< the folder with the run directories
inline constexpr const char* page = "index.html";
}  // namespace night_file

/// One run that has ended. Texts that are unknown are "".
struct NightResult {
  std::string scenario;
  std::string driver;
  std::string release;  ///< of Kubernetes
  std::string topology;
  std::string profile;  ///< of timers
  std::uint64_t seed = 0;
  std::int64_t attempt = 1;
  std::string verdict;  ///< pass, fail, unknown, not_applicable
  std::optional<double> recovery_seconds;
  std::optional<double> recovery_limit_seconds;
  std::optional<double> run_seconds;
  std::optional<double> wall_seconds;
  std::string started_at;
  std::vector<std::string> failed;  ///< guarantees
  std::string reason;
  std::string directory;  ///< of the run, relative to the night's folder; never leads out of it
  std::string repeat_command;
  std::size_t line = 0;  ///< its line number in the file; 0: not from a file
};

/// Throws UsageError without file and line: "field: what is wrong; expected ...".
NightResult night_result_of(const Json& object);
/// The same from a run's own result.json, as far as that has the fields; `reason` is its summary.
NightResult night_result_of_run(const Json& result_json);
std::vector<NightResult> decode_night_results(std::string_view text, const std::string& file);

bool holds_night(const std::string& directory);
/// Reads night.json, and checks its format and version.
Json read_night_header(const std::string& directory);
/// Empty if no run has ended yet.
std::vector<NightResult> read_night_results(const std::string& directory);

}  // namespace skidpad::history
