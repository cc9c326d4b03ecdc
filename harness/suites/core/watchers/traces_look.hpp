/// @file traces_look.hpp
/// What the work of controllers has left on objects: cordons, taints, their own marks, update strategies, and Leases of nodes that are
/// gone.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// How each DaemonSet is updated, by "NAMESPACE/NAME". Who takes that over for a while has to hand it back.
using Strategies = std::map<std::string, Json>;
runtime::Task<runtime::Result<Strategies>> strategies_now(client::KubernetesClient& api);

/// Looks again until nothing is left, for as long as until `due`: some of it goes a moment after the cluster is well. Records the event
/// `traces`.
/// @param awaits_cordons  otherwise a cordon is recorded without waiting for it to go
runtime::Task<void> look_at_traces(client::KubernetesClient& api, const Strategies& before, history::Recorder& recorder,
                                   runtime::Instant start, runtime::Instant due, bool awaits_cordons);

}  // namespace skidpad::scenario
