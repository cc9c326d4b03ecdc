/// @file preparation.hpp
/// Fits what a scenario installs to the cluster: namespaces, kinds and certificates.
/// Promise: it changes nothing. It refuses a kind that nothing will define, and on an existing cluster whatever a dry run shows to be wrong
/// or in the way.
#pragma once

#include "harness/scenario/install/object_applier.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"

namespace skidpad::scenario {

/// One batch for each entry, and then one for each helm_upgrade.
Task<std::vector<InstallBatch>> prepare_install(RunContext& run, ObjectApplier& applier);

/// Ends the run. The error counts as bad input if the manifest is to blame.
[[noreturn]] void give_up_manifest(const RunContext& run, const Manifest& manifest, const runtime::Error& error);

/// Whether the cause is with the API server, the network or a webhook that does not answer.
bool is_outage(const runtime::Error& error);

}  // namespace skidpad::scenario
