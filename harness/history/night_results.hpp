/// @file night_results.hpp
/// The folder of a night as anybody may read it: night.json, and results.jsonl with a line for each run that has ended.
/// docs/reference/formats.md has the format. Promise: bad input is one UsageError "FILE:LINE: field: what is wrong; expected ...". A last
/// line that was cut off, as a killed night leaves it, is passed over. Fields that a later release adds are, too.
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
inline constexpr const char* runs = "runs";       ///< the folder with the run directories
inline constexpr const char* page = "index.html";
}  // namespace night_file

/// One run that has ended. Texts that are unknown are "".
struct NightResult {
  std::string scenario;
  std::string driver;
  std::string release;                            ///< of Kubernetes
  std::string topology;
  std::string profile;                            ///< of timers
  std::uint64_t seed = 0;
  std::int64_t attempt = 1;
  std::string verdict;                            ///< pass, fail, unknown, not_applicable
  std::optional<double> recovery_seconds;
  std::optional<double> recovery_limit_seconds;
  std::optional<double> run_seconds;
  std::optional<double> wall_seconds;
  std::string started_at;
  std::vector<std::string> failed;                ///< guarantees
  std::string reason;
  std::string directory;                          ///< of the run, from the night's folder; never leads out of it
  std::string repeat_command;
  std::size_t line = 0;                           ///< of its file; 0: of none
};

/// Throws UsageError without a place: "field: what is wrong; expected ...".
NightResult night_result_of(const Json& object);
/// The same from a run's own result.json, as far as that says it; `reason` is its summary.
NightResult night_result_of_run(const Json& result_json);
std::vector<NightResult> decode_night_results(std::string_view text, const std::string& file);

bool holds_night(const std::string& directory);
/// night.json, whose format and version were looked at.
Json read_night_header(const std::string& directory);
/// None where no run has ended yet.
std::vector<NightResult> read_night_results(const std::string& directory);

}  // namespace skidpad::history
