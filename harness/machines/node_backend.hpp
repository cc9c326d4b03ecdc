/// @file node_backend.hpp
/// Machines that are the nodes of a user's cluster. They are reached by ssh or inside their containers, and broken with their own tools:
/// signals, nft or iptables, fallocate, date and systemd. The container engine or a user's command switches their power.
/// Promise: a node that no fault touches is only read. Before a fault begins, its undo script is saved on this host and on the node. A
/// guardian script on the node undoes everything when it hears nothing from this program for contact_lost_after, or when guardian_deadline
/// has passed. Another guardian on this host powers nodes back on. So a killed run leaves nothing behind, even if the fault made the node
/// unreachable.
/// Limits: a node is installed or deleted only by the inventory's commands. While a node is off, only this host can undo what was done to
/// it.
#pragma once

#include <functional>
#include <set>

#include "harness/machines/inventory.hpp"
#include "harness/machines/machine_backend.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::machines {

struct NodeBackendOptions {
  std::string run_id;  ///< letters, digits and '-': part of names on the nodes
  std::string skidpad = "skidpad";  ///< this program, whose `power` command switches nodes by Redfish
  std::string member_script;  ///< the administrator's script, replacing the distribution's; see node_member.hpp
  std::string state_directory;  ///< on this host; holds undo scripts and ssh's control sockets below nodes/RUN_ID
  Distribution distribution;
  MachineCommands machines;
  std::string kubeconfig;  ///< for the commands in `machines`
  std::size_t deleted_max = 1;  ///< how many of the machines from before the run may be deleted
  Duration guardian_deadline = std::chrono::hours(1);  ///< counted from a node's first fault
  Duration contact_lost_after = std::chrono::seconds(20);
  /// Called with each command that changes a node, before it is run. May be empty.
  std::function<void(const std::string& node, const std::string& command)> show;
  bool dry_run = false;  ///< those commands are shown and not run
};

/// Abilities that a node may lack.
enum class NodeAbility {
  signal_processes,
  pause,
  cut_links,
  lose_frames,  ///< links that lose some frames
  limit_links,  ///< links with limited bandwidth
  shape_links,  ///< links that delay, duplicate or reorder
  fill_disk,
  slow_disk,
  set_clock,
  switch_power,
  stop_units,  ///< systemd units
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
  /// Connects to every node and checks what it supports. Changes nothing. Fails for the first node that cannot be reached or used. Call
  /// this before anything else.
  virtual Task<Result<void>> prepare() = 0;
  /// Why the node lacks the ability; "" if it has it.
  virtual std::string lacks(const std::string& node, NodeAbility ability) const = 0;
  /// Runs a command as root on the node; its arguments arrive unchanged. No undo is saved, so the command must only read, or be undone by
  /// the caller.
  virtual Task<Result<CommandOutput>> run(std::string node, std::vector<std::string> argv, std::string input, Duration timeout) = 0;
  /// The machines that this backend has created or reinstalled.
  virtual std::set<std::string> installed() const { return {}; }
  /// The cluster has replaced the node, so its machine is not powered on or contacted again. Its guardian, if it still runs, ends its
  /// faults.
  virtual Task<Result<void>> give_up(std::string /*node*/) { co_return runtime::success(); }
  /// Stops a systemd unit, or starts it again.
  virtual Task<Result<void>> set_unit(std::string node, std::string unit, bool running) = 0;
  /// Ends every fault on every node, and the guardians. Called at the end of each run, whatever its outcome. Continues after a failure and
  /// reports the first error.
  virtual Task<Result<void>> take_back() = 0;
};

std::unique_ptr<NodeBackend> make_node_backend(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options);

/// What one run had left on one node.
struct CleanedRun {
  std::string node;
  std::string run_id;
  std::vector<std::string> faults;  ///< the faults that were undone: "links", "pause", "file /etc/kubernetes/manifests/etcd.yaml" ...
  std::string problem;  ///< why the cleanup is incomplete; "" if it is complete. Without a run_id: why the node could not be checked
  bool alive = false;  ///< the run is still in progress, so nothing was done
};
/// Undoes what killed runs left on the nodes. Checks every node, even if others fail. `options.run_id` is not used.
Task<std::vector<CleanedRun>> clean_nodes(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options);

/// What a run could leave behind on a node, as lines by kind: "rules", "qdiscs", "mounts", "units", "processes", "files", "clock".
/// What a cluster changes all the time by itself (pods' mounts and scopes, kube-proxy's rules) is not in it.
using NodeSnapshot = std::map<std::string, std::vector<std::string>>;
Task<Result<NodeSnapshot>> inspect_node(runtime::Runtime& runtime, InventoryNode node, NodeBackendOptions options);
/// "rules: + table inet skidpad_7": what was added (+) and removed (-). Empty: nothing was left behind.
std::vector<std::string> differences(const NodeSnapshot& before, const NodeSnapshot& after);

}  // namespace skidpad::machines
