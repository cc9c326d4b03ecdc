/// @file node_pods_look.hpp
/// Reads from every machine's disk and process table which pods its kubelet runs.
/// Limits: of a kubelet that is not ours, a pod counts as long as the kubelet keeps its directory.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Looks until every pod is known to the API, or `due`, and records the last look. A pod takes its grace to end.
runtime::Task<void> look_at_node_pods(client::KubernetesClient& api, client::machines::MachineProviderClient& machines,
                                      history::Recorder& recorder, runtime::Instant start, runtime::Instant due);

}  // namespace skidpad::scenario
