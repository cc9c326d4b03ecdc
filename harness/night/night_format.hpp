/// @file night_format.hpp
/// The files of a night and their fields, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::night {

inline constexpr std::size_t cells_max = 100'000;
inline constexpr std::uint32_t shards_max = 10'000;

inline runtime::FormatTable night_folder_format() {
  return {.title = "Night",
          .about = "A night is the folder that `skidpad matrix` or `skidpad merge` writes.",
          .column = "File",
          .rows = {
              {"night.json, results.jsonl", "the planned runs and the finished ones"},
              {"runs/", "[run directories](#run-directory)"},
              {"scenarios/", "scenarios with a replaced topology, for repeating their runs"},
              {"index.html", "failures, missing runs, changes since `--before`, the matrix of verdicts, flakes and the slowest recoveries"},
              {"summary.md", "a comment for a pull request"},
              {"junit.xml", "a missing run or part is an error; a seed that `stop_early` left out is skipped"},
              {"annotations.txt",
               "for GitHub Actions. They point to the scenario, or to the matrix if the scenario is outside the checkout. In a workflow "
               "they are also printed, and summary.md is added to the step's summary"},
              {"code-quality.json", "for GitLab's `artifacts:reports:codequality`"},
          }};
}

inline runtime::FormatTable night_header_format() {
  return {.title = "night.json",
          .rows = {
              {"format, format_version", "`skidpad-night` and 1"},
              {"name, started_at, skidpad_version", "the matrix's name, the start time, and the version that ran it"},
              {"matrix.*", "the matrix as read, with the SHA-256 of each scenario file"},
              {"scenario_files.*", "paths by scenario name"},
              {"named_scenarios", "those that the matrix names one by one. The night does not pass if one of them applies nowhere"},
              {"programs.*", "the SHA-256 of skidpad and of real binaries"},
              {"cells", "the planned runs, each with `scenario`, `driver`, `release`, `topology`, `profile` and `seed`"},
              {"shard, cells_elsewhere.*", "in a part: which one it is, and the runs of the other parts"},
              {"parts", "in a merged night: the parts that it contains"},
          }};
}

inline runtime::FormatTable night_result_format() {
  return {.title = "results.jsonl",
          .about = "One finished run per line, appended in one write. Missing values are null.",
          .rows = {
              {"scenario, driver, release, topology, profile, seed", "what identifies the run"},
              {"attempt, started_at", "attempts count from 1"},
              {"verdict, recovery_seconds, recovery_limit_seconds, run_seconds, wall_seconds, repeat_command", "as in result.json"},
              {"failed, reason", "names of the failed guarantees, and the reason of the first"},
              {"directory", "the run directory, relative to the night"},
          }};
}

}  // namespace skidpad::night
