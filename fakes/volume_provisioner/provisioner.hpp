/// @file provisioner.hpp
/// Creates a volume for each claim that asks this driver for one, expands it with the claim, and deletes it by its reclaim policy.
/// Limits: the size is enforced only where the cluster has file systems for volumes; no block volumes, clones or snapshots.
#pragma once

#include "harness/client/kubernetes/event_recorder.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/kubernetes/work_queue.hpp"

namespace skidpad::fakes::volume_provisioner {

class Provisioner {
 public:
  Provisioner(client::InformerSet& informers, client::EventRecorder& events, std::string directory);
  /// Call this after the informers have synced.
  runtime::Task<void> run();

 private:
  runtime::Task<runtime::Result<void>> reconcile(std::string key);
  runtime::Task<runtime::Result<void>> provision(Json claim);
  runtime::Task<runtime::Result<void>> make_storage(std::string handle, Json size);
  runtime::Task<runtime::Result<void>> expand(Json claim);
  runtime::Task<runtime::Result<void>> reclaim(std::string volume_name);

  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  std::string directory_;
  client::Informer& claims_;
  client::Informer& volumes_;
  client::WorkQueue queue_;  ///< of claims and of volumes
};

}  // namespace skidpad::fakes::volume_provisioner
