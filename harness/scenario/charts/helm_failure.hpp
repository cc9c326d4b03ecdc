/// @file helm_failure.hpp
/// Reads from the error of Helm 3 or 4 which objects it is about, and what kind of mistake it shows. Pure.
#pragma once

#include <set>

#include "harness/history/chart_events.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

/// Sets `named` and `reason`, and then shortens `why`. @param hooks_run  identities of the hooks that have run before
void explain_failure(history::HelmRan& ran, const std::vector<Manifest>& manifests, const std::set<std::string>& hooks_run);

/// The objects that still have the same UID. Helm 4 re-applies a hook that still exists, which does not run it again.
std::vector<history::ChartObject> unchanged_objects(const std::vector<Manifest>& before, const std::vector<Manifest>& after);

}  // namespace skidpad::scenario
