/// @file asked_guarantees.hpp
/// Whether a scenario has what the guarantees that it asks for are judged by.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The first that nothing in the scenario could show, if any.
std::optional<Problem> find_unjudgeable(const Scenario& scenario);
/// Takes those that nothing could show, or that judge a controller which does not run, out of what the scenario asks for, and returns their
/// names.
std::vector<std::string> drop_unjudgeable(Scenario& scenario);

}  // namespace skidpad::scenario
