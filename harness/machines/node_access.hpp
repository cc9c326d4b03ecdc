/// @file node_access.hpp
/// Runs commands as root on one node, with the OpenSSH client or a container engine's `exec`; or on this host.
/// Promise: arguments and input arrive unchanged. Every transport failure is one error that names the node and the reason. Its code says
/// whether the command may have run: no for refused and unauthorized, perhaps for timeout and connection_lost.
/// There is one connection per node (ssh's control sockets). It closes some seconds after this program ends, however that happens.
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
  /// The local command that runs argv on the node.
  virtual std::vector<std::string> command_line(const std::vector<std::string>& argv) const = 0;
  /// A non-zero exit code of the command itself is not an error.
  Task<Result<CommandOutput>> run(std::vector<std::string> argv, std::string input, Duration timeout);
  /// Starts an interactive command. Call this only after a run().
  Result<std::unique_ptr<runtime::InteractiveProcess>> start(const std::vector<std::string>& argv);
  /// Closes the connection, so that the next command opens a new one. Also used before the node is powered off.
  virtual Task<void> disconnect();

 protected:
  /// Before each run(): finds out what command_line() needs.
  virtual Task<void> prepare();
  /// The failure of the transport, as opposed to the command; none if the command ran.
  virtual std::optional<runtime::Error> failure(const CommandOutput& output) const = 0;
  /// The working directory of the local commands; "" = this program's.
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

/// @param socket_directory  must exist, and be accessible only to its owner
std::unique_ptr<NodeAccess> make_node_access(runtime::Runtime& runtime, const InventoryNode& node, std::string socket_directory);
/// This host itself, under a name for messages.
std::unique_ptr<NodeAccess> make_host_access(runtime::Runtime& runtime, std::string name);

/// Why ssh exited with 255, in one sentence that includes the remedy. For tests.
std::pair<runtime::ErrorCode, std::string> ssh_failure(const SshAccess& access, const std::string& printed);

}  // namespace skidpad::machines
