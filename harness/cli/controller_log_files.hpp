/// @file controller_log_files.hpp
/// The logs of `controllers.own` in a run directory, below controller-logs/.
#pragma once

#include "reports/reports.hpp"

namespace skidpad::cli {

/// A log that cannot be written is left out: the run goes on to clean up.
void write_controller_log(const std::string& run_directory, const std::string& file, const std::string& text);

/// The ends of at most 100 of them.
std::vector<reports::ProgramLog> read_controller_logs(const std::string& run_directory);

}  // namespace skidpad::cli
