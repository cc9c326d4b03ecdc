/// @file scenario_secrets.hpp
/// The secrets that a scenario brings into a run.
#pragma once

#include <set>

#include "harness/scenario/scenario.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::scenario {

/// The secrets in the objects and patches that are inline in the scenario's text, which every run keeps a copy of.
std::set<std::string> inline_secrets_of(const Scenario& scenario);

/// The secrets of the scenario's probes, and those in the files that its steps apply and its checks expect.
std::set<std::string> secrets_outside_install(const Scenario& scenario, const std::filesystem::path& folder, NameLike name_like);

/// Both of the above, and the secrets in the files that the scenario installs. Unreadable files are left out, and no program is run: charts
/// and kustomizations count only if the scenario was loaded with its files.
/// @param folder  the base of the scenario's relative paths
std::set<std::string> secrets_of_scenario(const Scenario& scenario, const std::filesystem::path& folder);

}  // namespace skidpad::scenario
