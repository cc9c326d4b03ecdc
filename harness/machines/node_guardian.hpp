/// @file node_guardian.hpp
/// Changes to one machine that are undone whatever happens to this program, the connection or the machine.
/// Promise: an undo script is on disk, on this host and on the machine, before its fault begins. Each is harmless if it is repeated, late,
/// or run without its fault. The guardian, a shell script of skidpad's on the machine, runs them all when no heartbeat has come for
/// contact_lost_after, or after guardian_deadline.
#pragma once

#include "harness/machines/node_access.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::machines {

/// The text of the guardian, for `sh -c`; its arguments are described in it.
extern const char* const guardian_script;

/// Where a run keeps things on a machine.
struct GuardedDirectories {
  std::string run;   ///< empty after a reboot
  std::string kept;  ///< for files that must outlive a reboot
};
GuardedDirectories guarded_directories(const std::string& run_id);
std::vector<std::string> guardian_command(const GuardedDirectories& directories, std::vector<std::string> verb);

/// Turns a node's name, which the user wrote, into a file name: that of the local directory with the node's undo scripts.
std::string journal_name(const std::string& node);

struct NodeFault {
  std::string name;    ///< used as a file name; one fault per name at a time; faults are undone in name order
  std::string title;   ///< for people: "the file /etc/kubernetes/manifests/etcd.yaml"
  bool kept = false;   ///< outlives a reboot
  std::string undo;    ///< this and `action` are sh scripts
  std::string action;  ///< if it fails, the undo is run at once
  std::string input;   ///< the action's standard input
};

class NodeGuardian {
 public:
  /// @param journal  the directory on this host for copies of the undo scripts
  /// @param access   must outlive this object
  NodeGuardian(runtime::Runtime& runtime, NodeAccess& access, const NodeBackendOptions& options, GuardedDirectories directories,
               std::string journal);
  /// Without take_back() the guardian soon acts by itself.
  ~NodeGuardian();
  NodeGuardian(const NodeGuardian&) = delete;

  /// Starts the guardian, unless it runs. apply() does so too.
  Task<Result<void>> arm();
  /// Returns what the action printed. If the action fails, returns an io error with its message, and undoes the fault of that name,
  /// including an earlier one.
  Task<Result<std::string>> apply(NodeFault fault, Duration timeout = std::chrono::seconds(30));
  /// Returns what the undo printed; "" if there is no such fault. conflict if the guardian or a reboot had already ended the fault.
  Task<Result<std::string>> undo(std::string name, Duration timeout = std::chrono::seconds(30));
  bool holds(const std::string& name) const { return held_.contains(name); }
  /// For files that the undos of kept faults need. It is removed after the last undo.
  const std::string& kept_directory() const { return directories_.kept; }
  /// Whether some fault would outlive a reboot.
  bool holds_kept() const;
  /// Undoes everything and ends the guardian. If the machine is unreachable, waits until the guardian must have done so, and checks again.
  Task<Result<void>> take_back();

  /// The machine is being powered off, which ends all faults that do not outlive a reboot.
  void stops();
  /// The machine is on again: restarts the guardian for the remaining faults.
  Task<Result<void>> has_started();

 private:
  Task<void> beat();
  void show(const std::string& text) const;
  std::string journal_path(const std::string& name) const { return journal_ + "/" + name; }

  runtime::Runtime& runtime_;
  NodeAccess& access_;
  NodeBackendOptions options_;
  GuardedDirectories directories_;
  std::string journal_;
  std::map<std::string, bool> held_;  ///< by name: whether it is kept
  runtime::Mutex arming_;  ///< concurrent faults must start only one guardian
  bool armed_ = false;
  std::optional<runtime::Instant> deadline_;
  std::unique_ptr<runtime::TaskGroup> heart_;
};

}  // namespace skidpad::machines
