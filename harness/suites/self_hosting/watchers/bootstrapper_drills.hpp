/// @file bootstrapper_drills.hpp
/// Runs skidpad-bootstrap as an administrator would, in pods on the first control-plane node beside the living control plane: it renders, recovers,
/// restores and creates, with all that it needs and with what it has to refuse. What came of it is recorded.
/// Promise: all files lie below /opt/bootstrap/drills, and all objects but two definitions in the namespace `drills`.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::runtime::sim {
class World;
}

namespace skidpad::scenario {

/// @param image  of skidpad-bootstrap
/// @param etcdctl  "" for the host's
/// @param world  if the cluster is simulated: there a needless recovery is also tried with each of its calls failing
runtime::Task<void> drill_bootstrapper(client::KubernetesClient& api, client::EtcdClient& etcd, client::machines::MachineProviderClient& machines,
                                       const cluster::ClusterAssets& assets, std::string image, std::string etcdctl, runtime::sim::World* world, history::Recorder& recorder, runtime::Instant start);

}  // namespace skidpad::scenario
