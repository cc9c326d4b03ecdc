/// @file earlier_scenarios.hpp
/// The bundled scenarios as they were when a verdict was signed, or when a policy pinned them.
/// Promise: a copy counts only if its SHA-256 is pinned by the policy, or is named in the header of a run that the verdict rests on.
#pragma once

#include "harness/gate/policy.hpp"
#include "harness/gate/statement.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::gate {

/// Relative to the folder of bundled scenarios.
inline constexpr char additions_file[] = "additions.txt";

/// The scenario copies kept in the statement's runs, and the scenarios that were added after the release that signed the statement.
scenario::EarlierScenarios scenarios_of_verdict(const Statement& statement, const std::vector<std::string>& results,
                                                const std::string& scenario_folder);

/// The copies, in any run, of the scenarios that the policy pins.
scenario::EarlierScenarios pinned_scenarios(const Policy& policy, const std::vector<std::string>& results);

}  // namespace skidpad::gate
