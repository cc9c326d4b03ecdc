/// @file machine_mounts.hpp
/// Which file system a machine sees where: decided from the host's mounts, without touching anything.
/// Promise: nothing of the host is writable but the machine's own directory, and no data of the host's services is in sight.
#pragma once

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

/// As /proc/mounts shows the memory disks of a cluster.
inline constexpr char memory_disks_source[] = "skidpad-machines";

struct HostMount {
  std::string path;
  std::string type;
  std::string source{};
};

enum class MountKind {
  copy_on_write,  ///< the host's files, and above them what the machine has changed
  read_only,      ///< the host's files as they are at each moment
  writable,       ///< `source` itself
  own_directory,  ///< `source`, which is empty on a new disk
  memory,         ///< empty at each boot
};

struct MachineMount {
  MountKind kind;
  std::string path;
  std::string source;  ///< on the host; "" for memory
};

/// Each after those that it lies in, "/" first; without /proc, /sys and /dev. A machine that is not confined keeps the host's root, and
/// gets only a /tmp.
std::vector<MachineMount> plan_mounts(const MachineBoot& boot, const std::vector<HostMount>& host);

/// Where the machine keeps what it writes over the host's files in the mount at `path`.
std::string changes_directory(const MachineBoot& boot, const std::string& path);

}  // namespace skidpad::driver::process
