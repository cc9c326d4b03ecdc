/// @file signal_pause.hpp
/// Pauses a machine that has no cgroup, by sending SIGSTOP to every process in its pid namespace.
/// Promise: a process that was stopped before the pause is still stopped after it.
/// Limits: unlike with the freezer, a program can notice the SIGCONT.
#pragma once

#include <map>

#include "harness/driver/process/process_table.hpp"

namespace skidpad::driver::process {

class SignalPause {
 public:
  /// Returns when no process of the machine runs. Undoes the pause if one does not stop within two seconds.
  Result<void> begin(std::int64_t init_host_pid);
  void end();

 private:
  std::map<std::int64_t, HostProcess> stopped_;  ///< by host pid
};

}  // namespace skidpad::driver::process
