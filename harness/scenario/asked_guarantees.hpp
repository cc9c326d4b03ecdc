/// @file asked_guarantees.hpp
/// Checks that a scenario contains what is needed to judge the guarantees that it asks for.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The first guarantee for which the scenario can produce no evidence, if any.
std::optional<Problem> find_unjudgeable(const Scenario& scenario);
/// Removes the guarantees for which the scenario can produce no evidence, or that judge a controller which does not run. Returns their
/// names.
std::vector<std::string> drop_unjudgeable(Scenario& scenario);

}  // namespace skidpad::scenario
