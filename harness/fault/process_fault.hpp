/// @file process_fault.hpp
/// One program of a machine is killed, kept down for a while, or stopped in its tracks (SIGSTOP) and later resumed.
/// Promise: exactly the processes found at injection are signalled; what is started in their place only where it is to be kept down.
/// Witness: the machine's process table.
#pragma once

#include "harness/fault/fault.hpp"
#include "harness/fault/shared_states.hpp"

namespace skidpad::fault {

inline constexpr int kill_signal = 9, continue_signal = 18, stop_signal = 19;

struct ProcessFaultOptions {
  std::string program;  ///< last part of argv[0], such as "etcd"
  int signal = 9;       ///< 9, 15, 6 end it; 19 stops it until healed
  bool keep_down = false;  ///< whoever restarts it does so in vain until healed
  std::vector<client::ObjectPointer> pods{};  ///< if there are any: their containers, in place of the program
  std::vector<std::string> containers{};      ///< empty for all
};

std::unique_ptr<Fault> make_process_fault(Scene scene, ProcessFaultOptions options, std::vector<TargetMachine> targets);

/// To whatever runs of the program. Nothing happens where it does not run, or the machine is off.
/// @param frozen  those that the caller keeps frozen: a process is continued only by the last fault that does
Task<void> signal_now(Scene scene, SharedStates& frozen, std::string machine, std::string program, int signal);
/// The same for containers of a pod. @param containers  empty for all
Task<void> signal_now(Scene scene, SharedStates& frozen, client::ObjectPointer pod, std::vector<std::string> containers, int signal);

}  // namespace skidpad::fault
