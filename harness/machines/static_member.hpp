/// @file static_member.hpp
/// An etcd member that a kubelet runs from kubeadm's static pod, and the steps that restart it as a cluster of its own.
/// Promise: every step may be repeated. The member's manifest is set aside and comes back unchanged. A snapshot replaces the member's data
/// only in resume(), and that data is kept. Nothing waits: a step that returns false has to be called again. Limit: the data directory has
/// the same path on the machine as in the pod.
#pragma once

#include "harness/machines/machine_backend.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::machines {

struct EtcdSnapshot {
  std::string bytes;
  std::int64_t revision = 0;
  runtime::Version etcd_version;
  runtime::Instant stored{};
};

struct RestoreTool {
  std::string image;
  std::string program;
};

/// For a member that runs this container image. kubeadm's images lack etcdutl until 3.6.4, and from 3.6 on etcdctl cannot restore.
RestoreTool restore_tool_for_image(const std::string& image, const runtime::Version& etcd_version);

class StaticMember {
 public:
  /// @param attempt  digits and '-'; names containers and files, so no earlier attempt on the machine may have used it
  StaticMember(MachineBackend& backend, std::string machine, const std::string& attempt);

  /// Changes nothing. Fails where etcd is not such a static pod.
  Task<Result<void>> check();
  /// Stops the member. Returns whether etcd has exited.
  Task<Result<bool>> stop();
  Task<Result<bool>> has_data();
  /// Starts the member on repair_client_port, from the snapshot or, if that is null, from its own data.
  Task<Result<void>> start_alone(const EtcdSnapshot* snapshot);
  /// Whether the member has crashed at several starts by the kubelet. A member that is slow, cut off or not started has not failed.
  Task<Result<bool>> has_failed();
  /// Restores the member's own manifest. Returns whether that is done.
  Task<Result<bool>> resume();

  /// Without etcd, an API server makes the kubelet's requests hang, and then crashes into a backoff of minutes.
  Task<Result<void>> stop_api_server();
  /// A server that kept running would answer from a cache that is ahead of etcd.
  Task<Result<void>> restart_api_server();

 private:
  std::string manifest(const std::string& pod) const;
  std::string set_aside(const std::string& pod) const;
  /// A path of this attempt in the data directory.
  std::string work_path(const Json& pod, const std::string& suffix) const;
  Task<Result<Json>> own_pod();
  Task<Result<RestoreTool>> restore_tool(std::string image, runtime::Version etcd_version);
  Task<Result<bool>> is_running();
  Task<Result<bool>> holds_log(std::string data_directory);
  Task<Result<void>> store(std::string path, std::string content);
  Task<Result<void>> move_if_there(std::string from, std::string to);
  Task<Result<void>> kill_api_server();

  MachineBackend& backend_;
  std::string machine_, root_;
  std::string repair_name_;  ///< "quorum-repair-ATTEMPT"
};

}  // namespace skidpad::machines
