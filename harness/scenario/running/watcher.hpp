/// @file watcher.hpp
/// How a suite takes part in a run: its watcher records the events that its judges read. The runner calls the methods in the order in which
/// they are declared here, each for one suite after the other.
/// Promise: a watcher only reads the cluster, except for the objects and the traffic that its subject needs.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/history/events.hpp"
#include "harness/scenario/running/cluster_view.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

struct RunContext;

using Condition = history::SteadyStateLook::Condition;

class Watcher {
 public:
  explicit Watcher(RunContext& run) : run_(run) {}
  virtual ~Watcher() = default;

  /// The run has its view of the cluster, which has not started yet.
  virtual void begin_before_creation() {}
  /// Whether the cluster's creation has reached this step, for a fault with `during`.
  virtual Task<bool> has_reached(Creation /*step*/) { co_return false; }
  /// The cluster exists. Called even if the scenario installs nothing.
  virtual Task<void> before_install() { co_return; }
  /// Called just before one of the user's objects is applied, with its namespace filled in. May be called more than once for an object,
  /// each time with a fresh copy.
  virtual void adjust_manifest(Json& /*object*/) {}
  /// All of `install` is applied and awaited. Called even if the scenario installs nothing.
  virtual Task<void> after_install() { co_return; }
  /// The workload's objects have been created.
  virtual void begin_with_workload() {}
  /// The workload's pods are Ready, and its traffic has not begun.
  virtual Task<void> prepare() { co_return; }
  /// Adds conditions to the steady state.
  virtual void add_conditions(std::vector<Condition>& /*conditions*/) const {}
  /// The cluster was not created, or did not reach its steady state. The run ends.
  virtual void gave_up(const std::string& /*reason*/) {}
  virtual void begin_in_steady_state() {}
  /// May be called again, just before a snapshot is taken.
  virtual Task<void> look_before_faults() { co_return; }
  /// Called at the end of the proving period, which continues if an endpoint fails.
  virtual Task<void> ask_each_endpoint() { co_return; }
  /// The cluster has recovered, and the record of the recovery is still open.
  virtual Task<void> stay_idle() { co_return; }
  virtual Task<void> end_traffic() { co_return; }
  /// Waits for what takes longer than the recovery.
  virtual Task<void> settle() { co_return; }
  /// The final checks.
  virtual Task<void> audit() { co_return; }
  /// The run has ended with an error, at any step: records what is stuck.
  virtual Task<void> diagnose() { co_return; }

 protected:
  RunContext& run_;
};

/// The watchers of all suites. Defined in harness/suites/registry.cpp.
std::vector<std::unique_ptr<Watcher>> watchers_for(RunContext& run);

/// An etcd cluster that a controller keeps on the workers, as its watcher last saw it. The targets managed_etcd_* mean its members.
class ManagedEtcd {
 public:
  virtual ~ManagedEtcd() = default;
  virtual Health health() const = 0;
  virtual std::optional<std::string> leader_node() const = 0;
  /// The nodes that host a listed member.
  virtual std::vector<std::string> nodes() const = 0;
  /// As the controller itself reports it.
  virtual bool is_progressing() const = 0;
  /// The endpoints are all workers, because a member may move to any of them.
  virtual client::EtcdClientOptions client_options() const = 0;
};

}  // namespace skidpad::scenario
