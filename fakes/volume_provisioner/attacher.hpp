/// @file attacher.hpp
/// Attaches volumes to the nodes of their pods, by VolumeAttachments.
/// Promise: a ReadWriteOnce volume is attached to one node at a time. It is detached when no pod of that node needs it and the node no
/// longer reports it in use, has the out-of-service taint, is deleted, or is still not Ready after the wait for an unmount. Limits: a
/// forced detach does not take the files from a process that still runs.
#pragma once

#include "harness/client/kubernetes/event_recorder.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/kubernetes/work_queue.hpp"

namespace skidpad::fakes::volume_provisioner {

class Attacher {
 public:
  Attacher(client::InformerSet& informers, client::EventRecorder& events, runtime::Duration unmount_wait);
  /// Call this after the informers have synced.
  runtime::Task<void> run();

 private:
  /// A pod that needs the volume, by its node.
  using Users = std::map<std::string, client::ObjectPointer>;
  struct Holder {
    std::string attachment;
    std::optional<runtime::Instant> unneeded_since;
    std::set<std::string> kept_waiting;  ///< UIDs of the pods that got a Multi-Attach Event
  };

  void enqueue_volumes_of(const client::ObjectPointer& pod);
  Users users_of(const Json& volume) const;
  runtime::Task<runtime::Result<void>> reconcile(std::string volume_name);
  runtime::Task<runtime::Result<void>> attach(client::ObjectPointer volume, std::string node, client::ObjectPointer pod);
  runtime::Task<runtime::Result<void>> try_detach(std::string volume_name, std::string handle, std::string node);

  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  runtime::Duration unmount_wait_;
  client::Informer& pods_;
  client::Informer& claims_;
  client::Informer& volumes_;
  client::Informer& attachments_;
  client::WorkQueue queue_;  ///< of volumes
  /// By volume and node. Recorded before an attachment is created, because the cache lags. Only the single worker changes it.
  std::map<std::string, std::map<std::string, Holder>> holders_;
};

}  // namespace skidpad::fakes::volume_provisioner
