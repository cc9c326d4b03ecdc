/// @file trial_rules.hpp
/// Which disturbances make sense in a scenario, and on which drivers.
#pragma once

#include "harness/driver/driver.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

std::optional<Problem> check_disturbances(const Scenario& scenario);
/// Why the driver cannot inject one of the disturbances; "" if it can inject all.
std::string missing_for_disturbances(const Scenario& scenario, const driver::Driver& driver);

}  // namespace skidpad::scenario
