/// @file planned_images.hpp
/// What `images` means for a run: which drivers support it, how the kubelets are configured, and what is recorded. Touches no file.
#pragma once

#include "harness/client/machines/image_patterns.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// The key of a pattern, for errors: images."example.com/app*".
std::string image_key(const std::string& pattern);

/// Whether any pattern names a program or an archive.
bool runs_own_images(const Scenario& scenario);

/// On `sim` and `process`, for an image that is not skidpad's own.
bool is_stand_in(const Images& images, const std::string& image);

/// An archive still has its own path here, and no configuration: the process driver unpacks it.
client::machines::ImagePatterns image_patterns_of(const Scenario& scenario);

/// Completes the plan's cluster and header, and says why it is not applicable.
void plan_images(RunPlan& plan, DriverName driver);

}  // namespace skidpad::scenario
