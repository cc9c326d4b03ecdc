/// @file node_access.hpp
/// Runs commands as root on one node, over OpenSSH's client or a container engine's `exec`; or on this host.
/// Promise: arguments and input arrive as they are; every failure on the way is one error that says whose and why, and its code whether the
/// command may have run: refused and unauthorized say no, timeout and connection_lost perhaps.
/// One connection a node (ssh's control sockets), which ends by itself some seconds after this program, however that ended.
#pragma once

#include "harness/machines/inventory.hpp"
#include "harness/machines/node_backend.hpp"
#include "harness/runtime/interactive.hpp"

namespace skidpad::machines {

class NodeAccess {
 public:
  NodeAccess(runtime::Runtime& runtime, std::string node) : runtime_(runtime), node_(std::move(node)) {}
  virtual ~NodeAccess() = default;
  NodeAccess(const NodeAccess&) = delete;

  const std::string& node() const { return node_; }
  /// The command to run here for argv to run there.
  virtual std::vector<std::string> command_line(const std::vector<std::string>& argv) const = 0;
  /// An exit code of the command's own is no error.
  Task<Result<CommandOutput>> run(std::vector<std::string> argv, std::string input, Duration timeout);
  /// One to talk with while it runs. Only after a run().
  Result<std::unique_ptr<runtime::InteractiveProcess>> start(const std::vector<std::string>& argv);
  /// Ends the connection, so that the next command makes a new one. Also before the node is switched off.
  virtual Task<void> disconnect();

 protected:
  /// Before each run(): finds out what command_line() needs.
  virtual Task<void> prepare();
  /// What went wrong before, around or instead of the command; none if it ran.
  virtual std::optional<runtime::Error> failure(const CommandOutput& output) const = 0;
  /// Where commands run here; "" = where this program does.
  virtual std::string directory() const { return ""; }
  runtime::Error error(runtime::ErrorCode code, const std::string& what) const {
    return runtime::Error(code, "node " + node_ + ": " + what);
  }
  runtime::Runtime& runtime_;

 private:
  Result<std::unique_ptr<runtime::InteractiveProcess>> start_here(std::vector<std::string> command) const;
  Task<Result<CommandOutput>> talk(std::vector<std::string> command, std::string input);
  std::string node_;
};

/// @param socket_directory  is there, and its owner's alone
std::unique_ptr<NodeAccess> make_node_access(runtime::Runtime& runtime, const InventoryNode& node, std::string socket_directory);
/// This host itself, under a name for messages.
std::unique_ptr<NodeAccess> make_host_access(runtime::Runtime& runtime, std::string name);

/// Why an ssh that ended with 255 did so, in one sentence and with what helps. For tests.
std::pair<runtime::ErrorCode, std::string> ssh_failure(const SshAccess& access, const std::string& printed);

}  // namespace skidpad::machines
