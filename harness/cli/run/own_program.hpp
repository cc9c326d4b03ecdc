/// @file own_program.hpp
/// The user's own controller as one of a cluster's programs: its image, and what the record says of it.
#pragma once

#include "harness/driver/process/process_driver.hpp"
#include "harness/history/record.hpp"
#include "harness/language/settings.hpp"
#include "reports/reports.hpp"

namespace skidpad::cli {

/// The shell that starts it has the user's own PATH and HOME, so that it finds the interpreter and packages that the user has.
void install_own_controller(const language::Settings& own_controller, driver::process::Programs& programs);
/// The program's version is the start of its checksum, which changes with each build.
history::Binary describe_own_controller(const language::Settings& own_controller);

/// The last lines of each instance of the program, from the logs that a run leaves. A pod's instances are in the order of their starts.
std::vector<reports::ProgramLog> own_controller_logs(const std::string& run_directory);

}  // namespace skidpad::cli
