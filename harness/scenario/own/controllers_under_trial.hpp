/// @file controllers_under_trial.hpp
/// The controllers that a trial records, disturbs and judges.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Those of `controllers.own`, then `own_controller` and the bundled controllers that the scenario runs as Deployments.
/// The scenario need not have the key `trial`.
std::vector<OwnDeployment> controllers_under_trial(const Scenario& scenario);

}  // namespace skidpad::scenario
