/// @file check_command.hpp
/// `skidpad check`, and the last step of every run: from recorded files to a verdict and its reports.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/check/history_file.hpp"

namespace skidpad::cli {

struct CheckCommand {
  std::vector<std::string> paths;  ///< run directories or history files
  check::FailedCas failed_cas = check::FailedCas::no_effect;
  bool verbose = false;
};

/// Judges recorded runs again from their files alone, and rewrites their reports. For a single history file, checks that it is
/// linearizable.
int check_recorded(const CheckCommand& command);

enum class VerdictFormat {
  text,
  json
};

/// Writes the reports of a run directory, prints its verdict, and returns the exit code for it.
int judge_and_report(const std::string& directory, std::optional<runtime::Duration> wall_time, bool verbose,
                     VerdictFormat format = VerdictFormat::text);

/// Fail is worse than unknown, and unknown is worse than pass. Not applicable only if both are.
int worse_exit_code(int a, int b);

}  // namespace skidpad::cli
