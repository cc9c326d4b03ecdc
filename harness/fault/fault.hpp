/// @file fault.hpp
/// One thing that is done to a cluster and, where that is possible, undone.
/// Promise: inject() changes nothing outside its targets; heal() takes back exactly what inject() did, and leaves in force what other
/// faults want of the same thing; a witness looks by another way than the fault was made.
#pragma once

#include <map>
#include <memory>

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/driver.hpp"
#include "harness/fault/in_force.hpp"

namespace skidpad::fault {

using runtime::Duration;
using runtime::Ratio;
using runtime::Result;
using runtime::Task;

/// A machine that a fault hits.
struct TargetMachine {
  std::string name;
  std::string address;
};

struct Confirmation {
  std::string witness;    ///< who looked
  bool independent = false;  ///< not asked of those who carried the fault out, or what they did is read off by another means
  bool confirmed = false;
  std::string evidence;
};

/// How often calls of each kind, such as "patch nodes", were hit.
using CallCounts = std::map<std::string, std::size_t>;

/// What has become of something that a fault left about.
struct Harm {
  std::string machine;
  std::string what;  ///< "/etc/kubernetes/manifests/notes.json was removed"
};

class ProxiedController;

/// What faults act on; outlives them.
struct Scene {
  driver::Driver& driver;
  client::KubernetesClient& admin;
  client::EtcdClient& etcd;  ///< the cluster's store, beside its API servers
  InForce& in_force;
  std::string fault_id = "fault";  ///< of the fault that is made with it
  const ProxiedController* proxied = nullptr;  ///< the fault's process, if that calls the API through a proxy
  bool follows_leader = false;                 ///< the target is the leader of that controller, and not certain nodes
};

class Fault {
 public:
  virtual ~Fault() = default;
  /// Whether it could be made on single pods. It changes nothing. `unsupported`: not in this cluster; `invalid`: the scenario is to blame.
  virtual Task<Result<void>> check() { co_return runtime::success(); }
  /// Does the slow part of inject() that the cluster cannot feel, so that the fault takes effect when it is recorded. inject() works without it.
  virtual Task<void> prepare() { co_return; }
  virtual Task<Result<void>> inject() = 0;
  /// While inject() runs in the background: whether it has changed enough for the next fault to come in its middle.
  virtual Task<bool> is_under_way() { co_return true; }
  /// While inject() takes its time: what holds it up; "" if it cannot say.
  virtual std::string waits_for() const { return ""; }
  /// In place of heal(), after an inject() that failed, or an inject() or heal() that was stopped at any of its waits: takes back what there is of the fault,
  /// also of one that would have been for good. The request that was under way may have taken effect.
  virtual Task<Result<void>> take_back_part() { return heal(); }
  /// Why the cluster would be no different just now without this fault, as when another has cut the same links; "" if it would.
  virtual std::string without_effect() const { return ""; }
  /// Whether there is anything to take back; what is destroyed is not.
  virtual bool can_heal() const = 0;
  virtual Task<Result<void>> heal() = 0;
  /// After heal(): why nothing was left to take back, such as a machine that a controller has replaced; "" if something was.
  virtual std::string nothing_to_heal() const { return ""; }
  /// After heal(): what is otherwise than it was before the fault; "" for nothing.
  virtual std::string left_changed() const { return ""; }
  /// After heal(), of a fault that picks calls to the API one by one.
  virtual std::optional<CallCounts> calls_hit() const { return std::nullopt; }
  /// After heal(), of a fault that leaves other people's things where controllers work.
  virtual std::optional<std::vector<Harm>> harm_to_bystanders() const { return std::nullopt; }
  /// After heal(), of a fault that asks a controller for something: what had come of it by then. Null for any other.
  virtual Json outcome() const { return nullptr; }
  /// How long controllers may feel it after heal(), where it hit the control plane.
  /// @param cluster_age  by then; none if it is not known
  virtual Duration lingers(std::optional<Duration> /*cluster_age*/) const { return {}; }
  /// Whether somebody undoes it meanwhile, as a supervisor restarts what was killed: then uphold() does it again, and is called until heal().
  virtual bool wears_off() const { return false; }
  virtual Task<void> uphold() { co_return; }
  /// Looks whether the fault is there, without its maker's word. May take some seconds.
  virtual Task<Confirmation> witness() = 0;
};

/// A fault that nothing takes back.
class LastingFault : public Fault {
 public:
  bool can_heal() const override { return false; }
  Task<Result<void>> heal() override { co_return runtime::success(); }
};

}  // namespace skidpad::fault
