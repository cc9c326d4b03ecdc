/// @file reference_looks.hpp
/// Records the references of installed objects that do not resolve. Running pods do not reveal these; only their replacements would.
#pragma once

#include "harness/scenario/charts/release_looks.hpp"

namespace skidpad::scenario {

inline constexpr char last_look[] = "after";

/// Only if the scenario asks for `references_resolved`. @param subject  the next step, or last_look
Task<void> look_at_references(RunContext& run, std::string subject);

/// Helm never upgrades the folder `crds`, and the API drops the fields that the earlier definitions lack.
/// @param first  the version that was installed  @param objects  of the revision that `now` has just made
Task<runtime::Result<void>> look_at_definitions(RunContext& run, std::string subject, const LoadedChart& first, const LoadedChart& now,
                                                std::vector<Manifest> objects);

}  // namespace skidpad::scenario
