/// @file configuration.hpp
/// The provider's calls that add or remove control-plane components on a running machine, and that list the API servers for balancers.
/// Promise: changes are idempotent. A change sets its labels last, so they show that the rest is done.
/// Limit: only for machines whose files the provider wrote.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::client::machines {

namespace machine_label {
inline constexpr char role[] = "role";
// The others are "true" or absent.
inline constexpr char etcd[] = "etcd";
inline constexpr char standby[] = "standby";  ///< balancers use its API server only if no other answers
inline constexpr char added[] = "added";  ///< added by a topology change
inline constexpr char leaving[] = "leaving";  ///< a topology change is about to delete the machine
}  // namespace machine_label

/// "" if it has none.
std::string label_of(const Machine& machine, const std::string& label);
inline bool is_marked(const Machine& machine, const std::string& label) { return label_of(machine, label) == "true"; }

struct Reconfiguration {
  std::vector<MachineFile> start_etcd{};  ///< unless the machine has an etcd pod, old data is deleted and these files are written in order
  std::string etcd_servers{};  ///< for its API server
  std::vector<std::string> stop{};  ///< static pods
  std::map<std::string, std::string> labels{};  ///< "" removes one
  std::map<std::string, std::string> start{};  ///< the manifest of kube-scheduler or kube-controller-manager, keyed by that name
};
Result<Reconfiguration> reconfiguration_from_json(const Json& json);

/// Addresses of machines.
struct ApiServerList {
  std::vector<std::string> serving, standby;
};

/// "/etc/kubernetes/manifests/etcd.yaml"
std::string static_pod_path(const std::string& pod);
/// The VALUE of --NAME=VALUE in the command of a pod's first container; "" if the flag is absent.
std::string flag_of_pod(const Json& pod, const std::string& name);
/// A static pod's file with these flags set.
Result<std::string> with_pod_flags(std::string_view manifest, const std::map<std::string, std::string>& flags);

class ConfigurationClient {
 public:
  explicit ConfigurationClient(MachineProviderClient& provider) : provider_(provider) {}

  /// The files that define what the machine runs: its static pods, and the program files of units whose program was replaced.
  Task<Result<std::vector<MachineFile>>> programs(std::string machine);
  Task<Result<void>> change(std::string machine, Reconfiguration change);
  /// Needs no token.
  Task<Result<ApiServerList>> api_servers();

 private:
  MachineProviderClient& provider_;
};

}  // namespace skidpad::client::machines
