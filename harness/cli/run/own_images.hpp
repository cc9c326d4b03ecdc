/// @file own_images.hpp
/// What a scenario's programs and archives need of this machine on driver `process`.
#pragma once

#include "harness/driver/process/process_driver.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

/// Why the scenario's archives cannot be run here; "" if they can.
std::string missing_oci_runtime(const scenario::Scenario& scenario);

/// Programs see their own folder and the scenario's, and have the user's PATH.
void install_own_images(const scenario::Scenario& scenario, driver::process::ProcessDriverOptions& options);

}  // namespace skidpad::cli
