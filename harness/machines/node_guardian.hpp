/// @file node_guardian.hpp
/// Changes to one machine that are taken back whatever happens to this program, the connection or the machine.
/// Promise: an undo is on disk here and there before its fault begins; each is harmless when it is repeated, late, or without its fault.
/// The guardian, a shell script of ours on the machine, runs them all when no sign of life has come for contact_lost_after, or after
/// guardian_deadline.
#pragma once

#include "harness/machines/node_access.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::machines {

/// The text of the guardian, for `sh -c`; its arguments are described in it.
extern const char* const guardian_script;

/// Where a run keeps things on a machine.
struct GuardedDirectories {
  std::string run;   ///< empty after a reboot
  std::string kept;  ///< for what outlives one
};
GuardedDirectories guarded_directories(const std::string& run_id);
std::vector<std::string> guardian_command(const GuardedDirectories& directories, std::vector<std::string> verb);

/// Of the directory here with a node's undos: its name, which the user wrote, as a file's.
std::string journal_name(const std::string& node);

struct NodeFault {
  std::string name;    ///< a file's name; one fault of a name at a time, and undone in their order
  std::string title;   ///< for people: "the file /etc/kubernetes/manifests/etcd.yaml"
  bool kept = false;   ///< outlives a reboot
  std::string undo;    ///< both for sh
  std::string action;  ///< if it fails, the undo is run at once
  std::string input;   ///< the action's
};

class NodeGuardian {
 public:
  /// @param journal  the directory here for the undos' copies; @param access must outlive it
  NodeGuardian(runtime::Runtime& runtime, NodeAccess& access, const NodeBackendOptions& options, GuardedDirectories directories,
               std::string journal);
  /// Without take_back() the guardian soon acts by itself.
  ~NodeGuardian();
  NodeGuardian(const NodeGuardian&) = delete;

  /// Starts the guardian, unless it runs. apply() does so too.
  Task<Result<void>> arm();
  /// What the action printed. An action that failed is an io error with its words, and its name's fault is undone, an earlier one included.
  Task<Result<std::string>> apply(NodeFault fault, Duration timeout = std::chrono::seconds(30));
  /// What the undo printed; "" if there is no such fault. conflict if something else ended it before: the guardian, or a reboot.
  Task<Result<std::string>> undo(std::string name, Duration timeout = std::chrono::seconds(30));
  bool holds(const std::string& name) const { return held_.contains(name); }
  /// For files that the undos of kept faults need; it goes after the last undo.
  const std::string& kept_directory() const { return directories_.kept; }
  /// Whether some fault would outlive a reboot.
  bool holds_kept() const;
  /// Undoes everything and ends the guardian. Where the machine cannot be reached it waits until the guardian must have done it, and looks
  /// again.
  Task<Result<void>> take_back();

  /// The machine goes off, and with it all that does not outlive a reboot.
  void stops();
  /// It is on again: what is left is guarded again.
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
  runtime::Mutex arming_;  ///< faults that come at once must start one guardian
  bool armed_ = false;
  std::optional<runtime::Instant> deadline_;
  std::unique_ptr<runtime::TaskGroup> heart_;
};

}  // namespace skidpad::machines
