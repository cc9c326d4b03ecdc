/// @file node_pods_look.hpp
/// Reads from every machine's disk and process table which pods its kubelet runs.
/// Limits: with a kubelet that is not ours, a pod counts as running as long as the kubelet keeps its directory.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Polls until every pod is known to the API, or until `due`, and records the last result. A pod needs its grace period to terminate.
runtime::Task<void> look_at_node_pods(client::KubernetesClient& api, client::machines::MachineProviderClient& machines,
                                      history::Recorder& recorder, runtime::Instant start, runtime::Instant due);

}  // namespace skidpad::scenario
