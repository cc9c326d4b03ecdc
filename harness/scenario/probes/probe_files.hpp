/// @file probe_files.hpp
/// What probes need of this machine: programs, certificates and secrets.
#pragma once

#include "harness/runtime/network.hpp"
#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {

void add_probe_files(Scenario& scenario, std::vector<NamedFile>& files);

/// Call this once the paths are resolved. Throws UsageError. Environment variables are not read, so a scenario can be validated without
/// them.
void check_probe_files(const Scenario& scenario);

/// The first secret that cannot be used now.
std::optional<Problem> find_unusable_secret(const Scenario& scenario);

runtime::Result<runtime::TlsClientOptions> read_probe_tls(const ProbeTls& tls);

}  // namespace skidpad::scenario
