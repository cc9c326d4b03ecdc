/// @file node_faults.hpp
/// The faults of a node, as scripts for its shell; nothing here runs anything.
/// Promise: each undo reverts only its own fault, is harmless if it is repeated or late, and leaves alone what others have changed since.
#pragma once

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

/// Stops every process except those that keep the node reachable: PID 1, sshd and its sessions, the system's own services, and skidpad's
/// guardian.
NodeFault pause_fault(const GuardedDirectories& directories);
inline constexpr const char* pause_name = "1-pause";

/// No room is left on the file system of this directory.
NodeFault full_disk_fault(const std::string& directory, const std::string& run_id);
inline constexpr const char* full_disk_name = "3-disk";

/// A node's wall clock before anybody touched it.
struct NodeClock {
  std::string boot_id;
  std::int64_t ahead_centiseconds = 0;       ///< how far it is ahead of the time since boot
  std::vector<std::string> keepers;          ///< systemd units that would correct the clock
};
NodeFault clock_fault(const NodeClock& clock, Duration offset);
inline constexpr const char* clock_name = "4-clock";

/// A systemd unit stops.
NodeFault unit_fault(const std::string& unit);
std::string unit_fault_name(const std::string& unit);

/// One process gets SIGSTOP.
NodeFault stopped_process_fault(std::int64_t pid, std::uint64_t start_time);
std::string stopped_process_name(std::int64_t pid);

/// The file gets this content; what was there comes back at the end of the run, unless somebody else changed it meanwhile.
NodeFault written_file_fault(const GuardedDirectories& directories, const MachineFile& file);
NodeFault removed_file_fault(const GuardedDirectories& directories, const std::string& path);

/// Sends a signal if the process is still the same; exit code 3 if not.
std::string signal_script(std::int64_t pid, std::uint64_t start_time, int signal);
/// Prints what parse_processes() reads.
extern const char* const process_list_script;
std::vector<MachineProcess> parse_processes(std::string_view printed);

}  // namespace skidpad::machines
