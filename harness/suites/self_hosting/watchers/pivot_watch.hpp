/// @file pivot_watch.hpp
/// Follows the files of a temporary control plane on the control-plane nodes, and whether each node's own one is ready.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

/// Until it is stopped.
runtime::Task<void> watch_pivot(runtime::Runtime& runtime, client::machines::MachineProviderClient& machines, const cluster::ClusterAssets& assets,
                                history::Recorder& recorder, runtime::Instant start, runtime::Duration interval);

}  // namespace skidpad::scenario
