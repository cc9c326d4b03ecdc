/// @file drain.hpp
/// Cordons and drains a node (behaviour N8).
/// Promise: the pods of a running node leave only through the eviction API, so their disruption budgets hold. Every call may be repeated,
/// by any leader. Limits: nothing here waits. The caller asks again, keeps the deadline, and reports drain_timed_out when it passes.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers {

using PodList = std::vector<client::ObjectPointer>;

/// The reason of the Event on a Node whose pods did not leave in time.
inline constexpr const char* drain_timed_out = "DrainTimedOut";

/// A merge patch that cordons the Node, and notes in the annotation `mark` whether somebody else had done so before.
Json cordon_patch(const Json& node, const std::string& mark);
/// A merge patch that removes the mark, and the cordon only if cordon_patch() made it.
Json uncordon_patch(const Json& node, const std::string& mark);

/// The node's pods, including terminating ones, but not static pods, those of DaemonSets, or finished ones.
runtime::Task<runtime::Result<PodList>> pods_to_drain(client::KubernetesClient& client, std::string node);
/// Asks once for each eviction. A budget's refusal is not an error.
runtime::Task<runtime::Result<void>> evict_pods(client::KubernetesClient& client, PodList pods);
/// Force-deletes all the node's pods, sooner than the garbage collector would. Only for a node whose machine is gone (N10).
runtime::Task<runtime::Result<void>> delete_pods_of(client::KubernetesClient& client, std::string node);

}  // namespace skidpad::controllers
