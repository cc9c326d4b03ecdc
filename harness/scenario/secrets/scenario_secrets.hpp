/// @file scenario_secrets.hpp
/// The secrets that a scenario brings into a run.
#pragma once

#include <set>

#include "harness/scenario/scenario.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::scenario {

/// Of the objects and patches that stand in its text, which every run keeps a copy of.
std::set<std::string> inline_secrets_of(const Scenario& scenario);

/// Of its probes, and of the files that its steps apply and its checks expect.
std::set<std::string> secrets_outside_install(const Scenario& scenario, const std::filesystem::path& folder, NameLike name_like);

/// Both of these, and those of the files that it installs. What cannot be read is left out, and no program is run: charts and
/// kustomizations count only if the scenario was loaded with its files.
/// @param folder  where its paths begin
std::set<std::string> secrets_of_scenario(const Scenario& scenario, const std::filesystem::path& folder);

}  // namespace skidpad::scenario
