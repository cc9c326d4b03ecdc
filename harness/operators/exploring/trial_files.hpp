/// @file trial_files.hpp
/// The files by which `skidpad run` gets a trial, and what was learned from the undisturbed runs.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::operators {

/// Programs see the folder of their scenario. For a copy that lies elsewhere, this variable of their environment names that folder, so that
/// they still do.
inline constexpr char scenario_folder_variable[] = "SKIDPAD_FOLDER";

/// Writes FOLDER/NAME.yaml with write_brief_scenario(), and creates the folder. The paths of a loaded scenario are absolute, so it runs
/// anywhere.
/// @return the file
std::string write_scenario_into(const std::string& folder, scenario::Scenario scenario);

void write_baseline_file(const std::string& file, const Baseline& baseline);
/// Throws UsageError.
Baseline read_baseline_file(const std::string& file);

}  // namespace skidpad::operators
