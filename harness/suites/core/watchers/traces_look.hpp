/// @file traces_look.hpp
/// What the work of controllers has left on objects: cordons, taints, their own marks, update strategies, and Leases of nodes that are
/// gone.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// The update strategy of each DaemonSet, by "NAMESPACE/NAME". A controller that changes it temporarily has to restore it.
using Strategies = std::map<std::string, Json>;
runtime::Task<runtime::Result<Strategies>> strategies_now(client::KubernetesClient& api);

/// Polls until nothing is left, or until `due`: some traces are removed a moment after the cluster is healthy. Records the event `traces`.
/// @param awaits_cordons  if false, a cordon is recorded without waiting for its removal
runtime::Task<void> look_at_traces(client::KubernetesClient& api, const Strategies& before, history::Recorder& recorder,
                                   runtime::Instant start, runtime::Instant due, bool awaits_cordons);

}  // namespace skidpad::scenario
