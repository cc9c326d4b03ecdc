/// @file etcd_pivot.hpp
/// Moves etcd from the one member that a cluster begins with, a static pod of the first node, into pods of the API.
/// Promise (behaviour B8): members join one at a time and vote when they have caught up and have a checkpoint; the first one leaves when all of them vote and hold
/// the same data, its leadership handed on before. Whatever fails, it serves on; run again, this goes on where it stopped.
#pragma once

#include "controllers/bootstrapper/assets.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Task;

struct EtcdPivotOptions {
  std::string boot_manifest;   ///< the first member's static pod; gone when it has left
  Duration step_timeout = std::chrono::seconds(300);
  Duration poll_interval = std::chrono::seconds(1);
};

class EtcdPivot {
 public:
  EtcdPivot(client::KubernetesClient& api, const Assets& assets, EtcdPivotOptions options);
  Task<Result<void>> run();

 private:
  struct Place {
    std::string name;
    std::string peer_url;
    runtime::Endpoint client;
    Json pod;
  };
  static Result<Place> place_of(Json pod, const std::string& file);
  /// True when nothing is left to do; errors are tried again until the step's time is up.
  using Step = std::function<Task<Result<bool>>()>;
  Task<Result<void>> within_time(std::string what, Step step);
  Task<Result<bool>> join(const Place& member);
  /// After a power cut a voter without one would wait for the API, which waits for its vote.
  Task<Result<void>> check_checkpoint(const Place& member);
  Task<Result<void>> create_pod(const Place& member, const std::vector<client::Member>& members);
  Task<Result<bool>> hold_the_same(const Place& boot);
  Task<Result<std::string>> keys_at(runtime::Endpoint at, client::Revision revision);
  Task<Result<bool>> leave(const Place& boot);
  Task<Result<bool>> remove_boot_manifest();

  client::KubernetesClient& api_;
  runtime::Runtime& runtime_;
  EtcdPivotOptions options_;
  std::vector<Place> members_;
  std::unique_ptr<client::EtcdClient> etcd_;
  const Assets& assets_;
};

}  // namespace skidpad::controllers::bootstrapper
