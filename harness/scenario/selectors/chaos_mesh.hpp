/// @file chaos_mesh.hpp
/// Translates Chaos Mesh's PodChaos and NetworkChaos into faults of the scenario language.
/// Promise: each field of the spec is honoured, refused with its line, or named in the fault's `note`.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The keys that may stand beside `chaos_mesh`.
inline constexpr std::string_view keys_beside_chaos_mesh[] = {"name", "at", "after", "when", "latest", "optional", "duration", "until_recovered"};

/// The fault as a scenario would write it. Throws ScenarioError with the manifest's file and line.
/// @param has_duration  whether the scenario gives one, which then counts
Json translate_chaos(const Manifest& manifest, bool has_duration);

/// Replaces each `chaos_mesh: FILE` among the faults by the faults in that file. Throws Refusal and UsageError.
/// @return for each fault of the result, the file that it comes from, or ""
std::vector<std::string> expand_chaos_mesh(Value& document, const std::filesystem::path& scenario_folder);

}  // namespace skidpad::scenario
