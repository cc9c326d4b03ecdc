/// @file controller_logs.hpp
/// Fetches the logs of the pods of `controllers.own` through the API, for the run directory.
/// Limits: the last 50,000 lines of each container and of its previous instance. Pods that are gone, or on a node that is not Ready, have
/// no logs.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Whether the line reports an error, judging by the words that common loggers use.
bool names_error(std::string_view log_line);

/// Saves the logs as CONTROLLER/POD_CONTAINER.log and CONTROLLER/POD_CONTAINER.previous.log. Takes at most 30 s.
Task<void> keep_controller_logs(RunContext& run);

constexpr const char* crash_words = " exits with code ";

/// "operator exits with code 1: LINE; " if a container of a controller has ended by itself and does not run; otherwise "".
Task<std::string> crash_of_controller(RunContext& run);

}  // namespace skidpad::scenario
