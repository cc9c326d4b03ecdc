/// @file list_json.hpp
/// What `skidpad list --json` prints: an array with one object for each entry.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/scenario/listing.hpp"

namespace skidpad::cli {

Json scenarios_as_json(const scenario::LoadedScenarios& loaded);
Json behaviours_as_json(const scenario::LoadedScenarios& loaded, const scenario::LastRuns& last_runs);
Json faults_as_json();
Json waivers_as_json();

/// Returns the exit code.
int print_json(const Json& list);

}  // namespace skidpad::cli
