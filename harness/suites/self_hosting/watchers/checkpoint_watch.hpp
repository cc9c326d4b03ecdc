/// @file checkpoint_watch.hpp
/// Looks for the checkpoints of the control plane's pods among the files of their nodes, and records what changes.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/history/recorder.hpp"
#include "harness/scenario/running/cluster_view.hpp"

namespace skidpad::scenario {

/// Until stopped.
runtime::Task<void> watch_checkpoints(runtime::Runtime& runtime, client::Kubeconfig admin, const ClusterView& view, client::machines::MachineProviderClient& machines, const cluster::ClusterPlan& plan,
                                      history::Recorder& recorder, runtime::Instant start, runtime::Duration interval);

}  // namespace skidpad::scenario
