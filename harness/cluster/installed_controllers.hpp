/// @file installed_controllers.hpp
/// Bundled controllers in an existing cluster, for the time of one run.
/// Promise: what will be created is first noted on the run's Namespace, so that it is also removed after a killed run. What was there
/// before is neither changed nor removed.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/existing_cluster.hpp"

namespace skidpad::cluster {

/// Why a run cannot install the controller there; "" if it can.
std::string why_not_installed(const Addon& addon, const ExistingCluster& cluster);

/// The objects of those controllers of `wanted` that the cluster does not have, in the order of creation.
std::vector<Json> objects_to_install(const ExistingCluster& cluster, const ClusterSpec& wanted);

/// Returns when their pods are Ready.
runtime::Task<runtime::Result<void>> install_controllers(client::KubernetesClient& api, std::string run_namespace,
                                                         std::vector<Json> objects);

/// Removes them with their Leases, their state, their Events and the CustomResourceDefinitions that they brought, unless those are in use.
/// Fails while their pods are still ending; call it again.
runtime::Task<runtime::Result<void>> uninstall_controllers(client::KubernetesClient& api, Json run_namespace);

}  // namespace skidpad::cluster
