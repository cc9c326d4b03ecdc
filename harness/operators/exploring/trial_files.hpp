/// @file trial_files.hpp
/// The files that pass a trial, and the baseline from the undisturbed runs, to `skidpad run`.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::operators {

/// Programs can see the folder of their scenario. When a copy of the scenario runs from elsewhere, this environment variable names the
/// original folder, so that they still see it.
inline constexpr char scenario_folder_variable[] = "SKIDPAD_FOLDER";

/// Writes FOLDER/NAME.yaml with write_brief_scenario(), and creates the folder. The paths of a loaded scenario are absolute, so it runs
/// anywhere.
/// @return the file
std::string write_scenario_into(const std::string& folder, scenario::Scenario scenario);

void write_baseline_file(const std::string& file, const Baseline& baseline);
/// Throws UsageError.
Baseline read_baseline_file(const std::string& file);

}  // namespace skidpad::operators
