/// @file own_images.hpp
/// What a scenario's programs and archives need of this machine on driver `process`.
#pragma once

#include "harness/driver/process/process_driver.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

/// See with_folder_of_programs().
inline constexpr char scenario_folder_variable[] = "SKIDPAD_FOLDER";

/// Why the scenario's archives cannot be run here; "" if they can.
std::string missing_oci_runtime(const scenario::Scenario& scenario);

/// Programs see their own folder and the scenario's, and have the user's PATH.
void install_own_images(const scenario::Scenario& scenario, driver::process::ProcessDriverOptions& options);

/// Programs see the folder of their scenario. For a copy that lies elsewhere, this names that folder in their environment, so that they still do.
scenario::Scenario with_folder_of_programs(scenario::Scenario scenario);

}  // namespace skidpad::cli
