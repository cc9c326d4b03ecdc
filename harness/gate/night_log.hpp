/// @file night_log.hpp
/// Uses the log that `skidpad matrix` keeps of a night's runs to detect runs that were removed.
/// Limits: someone who removes a run can change the log, too. This catches only runs that were cleaned up by mistake or in a hurry.
#pragma once

#include <set>
#include <string>
#include <vector>

namespace skidpad::gate {

struct RemovedRun {
  std::string directory;
  std::string scenario;
  std::string reason;    ///< why it failed
};

/// Reads the logs of the nights that these runs belong to. Returns the failed runs that have since been removed, or replaced by another
/// run.
std::vector<RemovedRun> find_removed_runs(const std::set<std::string>& run_directories);

}  // namespace skidpad::gate
