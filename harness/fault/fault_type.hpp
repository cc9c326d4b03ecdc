/// @file fault_type.hpp
/// How a kind of fault describes itself: its name and keys in a scenario, what it needs, what it does to the cluster, and how it is
/// created.
/// Promise: the loader, the schema, the reference, the planner and the judge know no kind by name; they ask its type.
/// To add a kind, add a file that defines one function, and list that function in its suite: see docs/internals/extending.md.
#pragma once

#include <map>
#include <set>

#include "harness/cluster/cluster_assets.hpp"
#include "harness/fault/fault.hpp"
#include "harness/history/fault_effects.hpp"
#include "harness/language/settings.hpp"
#include "harness/runtime/real/host_command.hpp"

namespace skidpad::fault {

using language::Key;
using language::Need;
using language::Role;
using language::TimeSpan;

/// Nodes by their number in the plan.
using NodeSet = std::set<std::uint32_t>;

/// One fault as the scenario requests it, with the context that its validation may need.
struct Circumstances {
  const language::Settings& settings;
  std::string_view process;                    ///< "" where the kind takes none
  language::Target target;                     ///< with `same_as`, the target of the fault that it refers to
  NodeSet pool;                                ///< the nodes that the target may mean ...
  std::uint32_t count = 0;                     ///< ... and how many of them it takes
  std::map<Role, NodeSet> nodes;               ///< of the whole cluster
  bool is_on_pods = false;                     ///< it is aimed at pods, and not at their nodes
  bool has_duration = false;
  bool self_hosted = false;
  bool etcd_in_pods = false;                   ///< otherwise its members are static pods
  std::set<std::string, std::less<>> controllers;  ///< the controllers that run, by their keys in a scenario
  bool etcd_backups = false;                   ///< of the etcd operator's cluster
  std::function<bool(const TimeSpan&, const TimeSpan&)> longer;
  /// Why the process may not run on every node that the target may select; "" if it surely does.
  std::function<std::string(std::string_view process)> lacks_process;
};

/// What contradicts the rest of the scenario.
struct Objection {
  std::string key;   ///< the fault's key; "" for the fault as a whole
  std::string what;  ///< "...; expected ..."
};

/// The pods that a fault currently selects, in their current state.
using PodsNow = std::function<std::vector<client::ObjectPointer>()>;

/// The `from` of a fault on pods.
struct OtherEnd {
  PodsNow pods{};                             ///< null without `from`
  std::vector<std::string> node_addresses{};  ///< if `from` names nodes; `pods` are then all pods on those nodes
};

/// The folder and the kubeconfig of a command of the user's.
using HostCommandSite = std::function<Task<Result<runtime::HostCommandSpec>>()>;

/// Everything a fault can be made from.
struct Order {
  Scene scene;
  std::string id;                     ///< unique among faults
  std::uint32_t seed = 0;             ///< for its random choices; unchanged when other faults are left out
  std::optional<std::string> name;    ///< the id, where the scenario gave it
  const language::Settings& settings;
  std::string program;                ///< "kube-apiserver", where the kind takes a process
  bool is_healed = false;             ///< whether the harness takes it back later
  std::vector<TargetMachine> targets;
  std::vector<TargetMachine> others;  ///< the nodes of `from`, or every other node
  std::string workload_namespace;
  const cluster::ClusterSpec& spec;
  const cluster::ClusterAssets& assets;
  std::function<Duration(const TimeSpan&)> resolved;
  std::vector<client::ObjectPointer> pods{};  ///< where the kind takes pods: exactly these are hit, in place of the program
  std::vector<std::string> containers{};      ///< of those pods; empty for all
  PodsNow pods_now{};                         ///< null unless it is made by OnPods::make
  OtherEnd other_end{};                       ///< also set only for OnPods::make
  HostCommandSite host_command{};
};

/// Whether the harness takes a fault back after a time: its key `duration`.
enum class Lasts {
  for_good,
  as_long_as_asked,
  always_for_a_time
};

/// What two faults of one kind do when they last at the same time.
enum class Overlap {
  adds_up,                ///< each has its effect, and ends by itself
  refused_on_one_node,
  refused_in_the_cluster  ///< whatever their targets
};

/// How a kind hits only the pods of a selector, and not their nodes.
struct OnPods {
  std::unique_ptr<Fault> (*make)(Order order) = nullptr;
  history::Effects effects{};
  /// Whether the fault hits this pod's node instead, if it cannot hit the pod. Null: never.
  bool (*falls_back)(const Json& pod) = nullptr;
  bool needs_only_real_pods = false;  ///< it does not need the capability that it needs for nodes
};

struct FaultType {
  std::string_view word;
  std::string_view about;                ///< one line, for lists and the reference
  std::string_view details{};            ///< further sentences, for the reference
  std::string_view witness;              ///< what confirms that it happened, for the reference

  // Keys that every part of the harness understands, if this kind takes them.
  bool takes_process = false;
  bool takes_pods = false;               ///< it can hit the pods of a selector themselves
  bool is_step = false;                  ///< it has objects in place of a target, and no `make`: see harness/scenario/steps
  bool takes_links = false;              ///< `from`
  bool during_creation = false;          ///< `during`
  Lasts lasts = Lasts::for_good;
  std::string_view lasts_about = "how long it lasts";
  Overlap overlap = Overlap::adds_up;
  std::vector<Key> keys{};               ///< the keys specific to this kind

  std::optional<driver::Capability> needs{};
  /// What must run in the cluster, with any driver: "the etcd operator". Lists of faults show it; `object` is what refuses a scenario
  /// without it.
  std::string_view needs_in_cluster{};
  std::string_view default_controller{};  ///< the word of a controller that a scenario with this fault gets, unless it lists its own
  bool self_hosted_only = false;
  bool self_hosted_by_default = false;  ///< in a scenario that does not say how its control plane is hosted
  /// A component that must be skidpad's own, and why.
  std::string_view needs_our{}, needs_our_because{};
  /// Objects that it changes directly, for the blast radius: "Node", "deletes a Node".
  std::string_view touches{}, touches_how{};
  history::Effects effects{};  ///< excluding those that depend on the process it hits
  /// Validates what cannot be checked key by key. Null: nothing to check.
  std::optional<Objection> (*object)(const Circumstances&) = nullptr;
  std::unique_ptr<Fault> (*make)(Order order) = nullptr;
  OnPods on_pods{};
};

/// How code names a kind.
using Kind = FaultType (*)();

/// The fault types of all suites, in the order of the reference. Defined in harness/suites/registry.cpp.
std::span<const FaultType> fault_types();
/// Null if there is none of that name.
const FaultType* find_fault_type(std::string_view word);

/// What a fault of this type does when it hits this process ("" for none).
history::Effects effects_of(const FaultType& type, std::string_view process);

}  // namespace skidpad::fault
