/// @file running_copies.hpp
/// What is left on a self-hosted control plane of its way back, for the guarantee checkpoints_settled.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

/// Pods that are checkpointed, by "namespace/name": on which node.
using CheckpointParents = std::map<std::string, std::string>;
runtime::Task<runtime::Result<CheckpointParents>> checkpoint_parents(client::KubernetesClient& api);

/// Whether a pod of kube-system is one that a control plane's way back leaves for a while, as below. One that is not Ready tells something only where there are
/// checkpoints: it may be its owner's, and broken for long.
bool is_unsettled(const Json& pod, bool has_checkpoints);

/// What is left of a control plane's way back: static copies of pods by their mirrors, but for the checkpointer's own; pods that stand
/// in for others; those of a temporary control plane; pods not yet Ready; and the checkpoints on disk of parents that are no more.
/// @return each as "namespace/name", of a file "node:path"
runtime::Task<runtime::Result<std::vector<std::string>>> running_copies(client::KubernetesClient& api, client::machines::MachineProviderClient& machines, const CheckpointParents& before);

}  // namespace skidpad::scenario
