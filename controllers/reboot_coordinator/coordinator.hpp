/// @file coordinator.hpp
/// Takes one node at a time through the steps of a reboot: checking, draining, rebooting, verifying.
/// Promise: all progress is on the Node, and is written only over the version that was read, so any leader can continue.
/// The machine's boot count tells whether its power was cycled, so that happens once.
#pragma once

#include "controllers/reboot_coordinator/control_plane_guard.hpp"
#include "controllers/reboot_coordinator/rules.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::reboot_coordinator {

using client::ObjectPointer;
using runtime::Duration;

inline constexpr const char* program = "reboot-coordinator";

struct Settings {
  Duration poll_interval = std::chrono::seconds(10);
  Duration drain_timeout = std::chrono::minutes(10);
  Duration reboot_timeout = std::chrono::minutes(15);
  Duration settle_time = std::chrono::seconds(75);  ///< longer than it takes Kubernetes to notice a silent node
  Window window;
  bool paused = false;
  EtcdFiles etcd;
};

class Coordinator {
 public:
  Coordinator(client::ControllerHost& host, const client::machines::MachineProviderClientOptions& provider, Settings settings);
  /// Works until stopped. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  Task<Result<void>> reconcile();
  Task<Result<void>> start_next(std::vector<ObjectPointer> nodes);
  Task<Result<void>> prepare(ObjectPointer node);
  Task<Result<void>> drain(ObjectPointer node);
  Task<Result<void>> reboot(ObjectPointer node);
  Task<Result<void>> verify(ObjectPointer node);
  /// Returns a node to service that was not rebooted.
  Task<Result<void>> call_off(ObjectPointer node, Step next, std::string reason, std::string why);
  Task<Result<void>> release_slot(ObjectPointer node);

  /// Why the node must not go down now; "" if it may.
  Task<Result<std::string>> obstacle(ObjectPointer node);
  /// When its kubelet last renewed its Lease.
  Task<Result<std::string>> heartbeat(ObjectPointer node);
  /// Null if the provider has none.
  const Machine* machine_of(const Json& node) const;
  Duration time_in_step(const Json& node) const;

  /// Writes the step together with a merge patch.
  Task<Result<void>> enter(ObjectPointer node, Step step, Json patch);
  Task<Result<void>> report(ObjectPointer node, std::string reason, std::string message,
                            client::EventType type = client::EventType::normal);
  void report_waiting(const Json& node, const std::string& why);

  client::ControllerHost& host_;
  client::KubernetesClient& client_;
  runtime::Runtime& runtime_;
  Settings settings_;
  client::machines::MachineProviderClient provider_;
  /// Only a leader may cut the power. Restoring the power must not depend on the Lease, which may have been lost through the cut itself.
  client::machines::MachineProviderClient leaders_provider_;
  ControlPlaneGuard guard_;
  std::vector<Machine> machines_;
  std::map<std::string, std::string> waits_for_;  ///< as last reported, by node
  bool has_advanced_ = false;
};

}  // namespace skidpad::controllers::reboot_coordinator
