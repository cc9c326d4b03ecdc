/// @file node_backend.hpp
/// Machines that are the nodes of somebody's cluster, reached by ssh or inside their containers and broken by what they have: signals, nft
/// or iptables, fallocate, date, systemd, and the container engine or a command of the user's for their power. Promise: a node that no
/// fault touches is only read. Before a fault its undo is written down, here and on the node. A guardian on the node takes everything back
/// when it hears nothing from this program for contact_lost_after, or when guardian_deadline has passed; another one here switches on what
/// was off. So a killed run leaves nothing, also where the fault is that the node cannot be reached. Limits: a node is installed or deleted
/// only by the inventory's commands; while it is off, only this host can take back what was done to it.
#pragma once

#include <functional>
#include <set>

#include "harness/machines/inventory.hpp"
#include "harness/machines/machine_backend.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::machines {

struct NodeBackendOptions {
  std::string run_id;  ///< letters, digits and '-': part of names on the nodes
  std::string skidpad = "skidpad";  ///< this program: its `power` switches nodes by Redfish
  std::string member_script;  ///< the owner's, in place of the distribution's; see node_member.hpp
  std::string state_directory;  ///< here: undos and ssh's control sockets, below nodes/RUN_ID
  Distribution distribution;
  MachineCommands machines;
  std::string kubeconfig;  ///< for those commands
  std::size_t deleted_max = 1;  ///< of the machines that were there before the run
  Duration guardian_deadline = std::chrono::hours(1);  ///< from a node's first fault on
  Duration contact_lost_after = std::chrono::seconds(20);
  /// Told each command that changes a node, before it is run. May be empty.
  std::function<void(const std::string& node, const std::string& command)> show;
  bool dry_run = false;  ///< those commands are shown and not run
};

/// What a node can lack.
enum class NodeAbility {
  signal_processes,
  pause,
  cut_links,
  lose_frames,  ///< links that lose some
  limit_links,  ///< links that carry only so much
  shape_links,  ///< links that delay, duplicate or reorder
  fill_disk,
  slow_disk,
  set_clock,
  switch_power,
  stop_units,  ///< systemd's
  silence_names,
  take_processors,
  take_memory,
  hide_registry,
  stop_runtime,
  restore_quorum,
};
std::string_view name(NodeAbility ability);

struct CommandOutput {
  int exit_code = 0;
  std::string output;
  std::string error;
};

class NodeBackend : public MachineBackend {
 public:
  /// Connects to every node and looks what it has. Changes nothing. The first node that cannot be reached or used is the error. Before all
  /// else.
  virtual Task<Result<void>> prepare() = 0;
  /// Why the node lacks it; "" if it has it.
  virtual std::string lacks(const std::string& node, NodeAbility ability) const = 0;
  /// Runs a command as root on the node; its arguments arrive as they are. For what only reads or is undone by the caller: nothing is
  /// written down.
  virtual Task<Result<CommandOutput>> run(std::string node, std::vector<std::string> argv, std::string input, Duration timeout) = 0;
  /// The machines that it has created or reinstalled.
  virtual std::set<std::string> installed() const { return {}; }
  /// The cluster has replaced the node: its machine is neither switched on nor asked again. Its guardian, if it still runs, ends its
  /// faults.
  virtual Task<Result<void>> give_up(std::string /*node*/) { co_return runtime::success(); }
  /// Stops a systemd unit, or starts it again.
  virtual Task<Result<void>> set_unit(std::string node, std::string unit, bool running) = 0;
  /// Ends every fault on every node, and the guardians. At the end of each run, whatever came of it; goes on after a failure and reports
  /// the first.
  virtual Task<Result<void>> take_back() = 0;
};

std::unique_ptr<NodeBackend> make_node_backend(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options);

/// What was found of one run on one node.
struct CleanedRun {
  std::string node;
  std::string run_id;
  std::vector<std::string> faults;  ///< taken back: "links", "pause", "file /etc/kubernetes/manifests/etcd.yaml" ...
  std::string problem;  ///< why not all is as it was; "" if it is. Without a run_id: why the node could not be looked at
  bool alive = false;  ///< the run still goes on: nothing was done
};
/// Takes back what killed runs left on the nodes, and looks at every node whatever happens on others. `options.run_id` is not used.
Task<std::vector<CleanedRun>> clean_nodes(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options);

/// What a run could leave behind on a node, as lines by kind: "rules", "qdiscs", "mounts", "units", "processes", "files", "clock".
/// What a cluster changes all the time by itself (pods' mounts and scopes, kube-proxy's rules) is not in it.
using NodeSnapshot = std::map<std::string, std::vector<std::string>>;
Task<Result<NodeSnapshot>> inspect_node(runtime::Runtime& runtime, InventoryNode node, NodeBackendOptions options);
/// "rules: + table inet skidpad_7": what came (+) and went (-). Empty: nothing was left.
std::vector<std::string> differences(const NodeSnapshot& before, const NodeSnapshot& after);

}  // namespace skidpad::machines
