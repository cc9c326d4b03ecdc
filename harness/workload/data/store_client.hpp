/// @file store_client.hpp
/// One client of the user's store in one container: the user's commands, or the user's long-lived program.
/// Promise: an answer belongs to its request. After a timeout the client starts afresh, so that a late answer cannot be mistaken for the
/// next one.
#pragma once

#include <functional>

#include "harness/driver/container_shell.hpp"
#include "harness/workload/data/store_protocol.hpp"

namespace re2 {
class RE2;
}

namespace skidpad::workload {

/// Either `program`, or `add` and `read`.
struct StoreScript {
  std::string add, read, program;
  std::shared_ptr<const re2::RE2> acknowledged;  ///< null: the exit code decides
  std::vector<driver::ShellFile> files;
};

class StoreClient {
 public:
  using Streams = runtime::Result<std::unique_ptr<runtime::StandardStreams>>;
  /// @param script  must outlive the client
  StoreClient(runtime::Runtime& runtime, const StoreScript& script) : runtime_(runtime), script_(script) {}

  bool is_connected() const { return shell_ != nullptr; }
  /// @param opening  starts /bin/sh in the container
  runtime::Task<runtime::Result<void>> connect(runtime::Task<Streams> opening);
  /// Do not call while a request is in flight.
  void disconnect() { shell_.reset(); }

  // Only while connected. Errors: those of store_protocol.hpp, `timeout` and `connection_lost`; `corrupt` also if the client dies or
  // floods.

  runtime::Task<runtime::Result<StoreAnswer>> send(StoreRequest request, runtime::Duration timeout);
  /// Call before any request.
  runtime::Task<runtime::Result<void>> set_up(std::string command, runtime::Duration timeout);

 private:
  runtime::Task<runtime::Result<void>> open(runtime::Task<Streams> opening);
  runtime::Task<runtime::Result<StoreAnswer>> by_command(StoreRequest request);
  runtime::Task<runtime::Result<StoreAnswer>> by_program(StoreRequest request);

  runtime::Runtime& runtime_;
  const StoreScript& script_;
  std::unique_ptr<driver::ContainerShell> shell_;
  bool runs_program_ = false;
};

}  // namespace skidpad::workload
