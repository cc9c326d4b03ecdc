/// @file chaos_mesh.hpp
/// The key `chaos_mesh` among a scenario's faults.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The keys that may stand beside `chaos_mesh`.
inline constexpr std::string_view keys_beside_chaos_mesh[] = {"name",   "at",       "after",    "when",
                                                              "latest", "optional", "duration", "until_recovered"};

/// Replaces each `chaos_mesh: FILE` among the faults by the faults in that file. Throws Refusal and UsageError.
/// @return for each fault of the result, the file that it comes from, or ""
std::vector<std::string> expand_chaos_mesh(Value& document, const std::filesystem::path& scenario_folder);

}  // namespace skidpad::scenario
