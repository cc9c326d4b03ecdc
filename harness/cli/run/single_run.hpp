/// @file single_run.hpp
/// One planned run from start to end: its directory, its driver, its record and its verdict.
#pragma once

#include <memory>
#include <string>

#include "harness/cli/run/run_planning.hpp"

namespace skidpad::cli {

struct RunEnd {
  int code = 0;
  bool stopped = false;  ///< by the user
  bool in_vain = false;  ///< it ended before its first fault, so it shows nothing
};

/// Where a run will be recorded. Nothing is created.
std::string new_run_directory(const RunCommand& command, const std::string& name, std::size_t scenario_count);
/// Throws UsageError if a run cannot be recorded there. Changes nothing, so that a later run is refused before the first begins.
void check_run_directory(const std::string& directory);

/// Throws ProcessDriverUnavailable before anything is recorded.
/// @param adopted  the driver of an existing cluster; null: a cluster is created
RunEnd run_one(const Binaries& binaries, const RunCommand& command, scenario::RunPlan plan, std::size_t scenario_count,
               std::unique_ptr<driver::Driver> adopted = nullptr);

}  // namespace skidpad::cli
