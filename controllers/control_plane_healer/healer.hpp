/// @file healer.hpp
/// Surveys the control plane, and carries out what decide() decides.
///
/// A replacement: drain the node, move etcd's leadership, remove the member, delete the machine and its Node, create a machine, and wait
/// for it. The new machine adds and promotes its own learner, as `kubeadm join --control-plane` does. Promise: any leader can repeat any
/// step without a second effect, and none begins after the Lease may have ended.
#pragma once

#include "controllers/common/state_store.hpp"
#include "controllers/control_plane_healer/decision.hpp"
#include "harness/client/machines/machine_kit.hpp"

namespace skidpad::controllers::control_plane_healer {

class Healer {
 public:
  Healer(client::ControllerHost& host, client::machines::MachineProviderClient& provider, runtime::TlsClientOptions etcd_tls,
         Settings settings, std::vector<MachineSpec> templates);
  /// Instead of using templates, takes the slots from the ClusterTopology and builds their machines from the kit.
  void follow_topology(client::machines::MachineKit kit) { kit_ = std::move(kit); }
  /// Heals until stopped. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  /// Returns whether the next step can follow at once.
  Task<Result<bool>> reconcile();
  /// Reads the slots from the ClusterTopology. Returns whether they have changed.
  Task<Result<bool>> read_slots();
  Task<Result<void>> update_status(std::map<std::string, Refusal> refusals);
  Task<Result<void>> save();
  /// The wall time when we began to lead, plus the time since: a jump of the clock shortens no wait.
  WallTime now() const { return led_from_ + (runtime_.now() - led_since_); }

  // Defined in healer_steps.cpp. Each Seat argument comes from seen_.
  Task<Result<bool>> act(Decision decision);
  Task<Result<void>> begin(const Slot& slot, std::string cause);
  Task<Result<void>> announce();
  Task<Result<void>> withdraw(const Slot& slot, std::string why);
  /// Returns true once there is nothing left to wait for.
  Task<Result<bool>> drain(const Slot& slot);
  Task<Result<void>> move_leader(const Slot& slot, Decision decision);
  Task<Result<void>> remove_member(const Slot& slot);
  Task<Result<void>> remove_machine(const Slot& slot);
  Task<Result<void>> delete_node(std::string name);
  Task<Result<void>> create_machine(const Slot& slot);
  Task<Result<void>> label_new_node();
  Task<Result<void>> close(const Slot& slot);

  enum class Severity {
    normal,
    warning
  };
  /// An Event on the old Node, once for each replacement and reason.
  Task<Result<void>> report(std::string reason, std::string message, Severity severity = Severity::normal);
  void count(const char* result, double increase = 1);
  Result<void> require_lease() const;
  Replacement& open();

  client::ControllerHost& host_;
  client::KubernetesClient& api_;
  Runtime& runtime_;
  client::machines::MachineProviderClient& provider_;
  Settings settings_;
  std::vector<MachineSpec> templates_;
  std::optional<client::machines::MachineKit> kit_;
  std::vector<client::TopologySlot> slots_;  ///< used only with a kit
  Surveyor surveyor_;
  StateStore<State, state_from_json> store_;

  State state_;
  std::optional<State> stored_;  ///< none: must be loaded first
  Survey seen_;
  std::set<std::string> reported_;  ///< Event reasons already reported for the open replacement
  runtime::Instant led_since_{};
  WallTime led_from_{};
  WallTime watching_since_{};
};

}  // namespace skidpad::controllers::control_plane_healer
