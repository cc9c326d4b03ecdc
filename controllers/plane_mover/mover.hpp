/// @file mover.hpp
/// Takes the cluster to what its ClusterTopology asks for, by the steps that decision.hpp chooses.
/// Promise: a step is saved before it has any effect, and each pass observes how far it has come, so any leader can continue it. Once the
/// goal is reached, the mover does nothing until the spec changes: the healers replace lost machines.
#pragma once

#include "controllers/plane_mover/decision.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/machines/machine_kit.hpp"

namespace skidpad::controllers::plane_mover {

inline constexpr const char* program_name = "plane-mover";

struct Settings {
  Duration poll_interval = std::chrono::seconds(10);  ///< also how long the cluster must be healthy before a step
  Duration join_timeout = std::chrono::seconds(450);
  Duration balancer_delay = std::chrono::seconds(10);
  std::vector<std::string> controllers;  ///< Deployments of kube-system
  std::string controller_on_each;        ///< the one among them that has a replica on each control-plane machine
  // Used only for the spec that the mover writes when it adopts the cluster.
  bool is_standalone = false;
  Json etcd_scale_policy;
};

class Mover {
 public:
  Mover(client::ControllerHost& host, client::machines::MachineProviderClient& provider, MemberSurveyor& etcd, Observer& observer,
        client::machines::MachineKit kit, Settings settings);
  /// Until stopped. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  /// What a step waits for; `over` when it is done or withdrawn.
  using Wait = Task<Result<std::string>>;
  static inline const std::string over;

  Task<Result<void>> reconcile();
  Task<Result<void>> load();
  Task<Result<void>> adopt_cluster();
  Task<Result<void>> accept_spec();
  Wait begin_next_step();
  Wait continue_step();
  Task<Result<void>> save(std::string waits_for);

  // Defined in member_steps.cpp. Each Host argument comes from seen_.
  Wait add_member(const Host& host);
  Wait start_learner(const Host& host);
  Wait remove_member(const Host& host);
  Wait move_leader(const Host& host);
  Wait repoint_api_server(const Host& host);

  // machine_steps.cpp
  Wait add_machine(const Host& host);
  Wait move_workload();
  Wait spread_controllers();
  Wait remove_machine(const Host& host);
  Wait empty_machine(const Host& host);

  /// Turns the open step into the one that undoes it.
  Wait turn_back(Action action, std::string why);
  Wait withdraw(std::string why);
  Task<Result<void>> mark_machine(const Host& host, std::string label, std::string value);
  /// Does nothing if the host has no Node, or if the patch would change nothing.
  Task<Result<void>> patch_node(const Host& host, Json patch);
  /// Sets the role labels and the taint that the slot specifies.
  Task<Result<void>> give_roles(const Host& host, Slot slot);
  /// An Event on the step's Node, once for each step and reason.
  Task<Result<void>> report(std::string reason, std::string message);
  Result<void> require_lease() const;
  const Step& step() const { return status_.step.value(); }
  bool is_late() const { return runtime_.now() - waiting_since_ >= settings_.join_timeout; }
  /// Whether the spec no longer asks for the open step. This can be decided only while the cluster is healthy.
  bool is_unwanted() const { return trouble_beside(seen_, step().slot.name).empty() && !is_still_wanted(goal_, status_, seen_); }

  client::ControllerHost& host_;
  client::KubernetesClient& api_;
  runtime::Runtime& runtime_;
  client::machines::MachineProviderClient& provider_;
  client::machines::ConfigurationClient configuration_;
  MemberSurveyor& etcd_;
  Observer& observer_;
  client::machines::MachineKit kit_;
  Settings settings_;

  Json object_;  ///< as last read or written
  Status status_;
  Goal goal_;
  Observation seen_;
  std::optional<runtime::Instant> green_since_;
  runtime::Instant waiting_since_{};  ///< for the open step or the next, under this leader
  std::set<std::string> reported_;    ///< names of Events
};

}  // namespace skidpad::controllers::plane_mover
