/// @file controller_log_files.hpp
/// The logs of `controllers.own` in a run directory, below controller-logs/.
#pragma once

#include "reports/reports.hpp"

namespace skidpad::cli {

/// Skips a log that cannot be written, so that the run still cleans up.
void write_controller_log(const std::string& run_directory, const std::string& file, const std::string& text);

/// The tails of at most 100 logs.
std::vector<reports::ProgramLog> read_controller_logs(const std::string& run_directory);

}  // namespace skidpad::cli
