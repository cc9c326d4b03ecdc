/// @file lists_processes.hpp
/// What a simulated machine offers in place of /proc:
///     auto* lists = dynamic_cast<ListsProcesses*>(&runtime.processes());
#pragma once

#include "harness/runtime/process.hpp"

namespace skidpad::runtime {

class ListsProcesses {
 public:
  virtual ~ListsProcesses() = default;
  /// The living processes of that program on this machine.
  virtual std::vector<ProcessId> processes_of(std::string_view program) = 0;
};

}  // namespace skidpad::runtime
