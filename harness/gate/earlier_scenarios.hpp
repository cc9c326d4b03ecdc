/// @file earlier_scenarios.hpp
/// The bundled scenarios as they were when a verdict was signed, or a policy pinned them.
/// Promise: a copy counts only with the SHA-256 that the policy pins, or that the header of a run names which the verdict rests on.
#pragma once

#include "harness/gate/policy.hpp"
#include "harness/gate/statement.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::gate {

/// Below the folder of bundled scenarios.
inline constexpr char additions_file[] = "additions.txt";

/// The copies that the statement's runs have kept, and the scenarios that the release which signed it did not have yet.
scenario::EarlierScenarios scenarios_of_verdict(const Statement& statement, const std::vector<std::string>& results,
                                                const std::string& scenario_folder);

/// The copies, in any run, of the scenarios that the policy pins.
scenario::EarlierScenarios pinned_scenarios(const Policy& policy, const std::vector<std::string>& results);

}  // namespace skidpad::gate
