/// @file manifest_doubts.hpp
/// What looks like a mistake in the installed manifests, although a run on a local cluster cannot show its effect. Pure.
#pragma once

#include "harness/history/subject_events.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Each object must have its namespace. If an object appears twice, the last one counts.
std::vector<history::Untested> doubts_about_manifests(const std::vector<InstallBatch>& batches, const Images& images);

}  // namespace skidpad::scenario
