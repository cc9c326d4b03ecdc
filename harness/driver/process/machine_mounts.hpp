/// @file machine_mounts.hpp
/// Plans which file system a machine sees at each path, from the host's mounts and without touching anything.
/// Promise: the machine can write nothing on the host except its own directory, and cannot see the data of the host's services.
#pragma once

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

/// The source that /proc/mounts shows for a cluster's memory disks.
inline constexpr char memory_disks_source[] = "skidpad-machines";

struct HostMount {
  std::string path;
  std::string type;
  std::string source{};
};

enum class MountKind {
  copy_on_write,  ///< the host's files, overlaid with the machine's changes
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

/// Parent mounts come before the mounts nested in them, "/" first. Excludes /proc, /sys and /dev. A machine that is not confined keeps the
/// host's root, and gets only a /tmp.
std::vector<MachineMount> plan_mounts(const MachineBoot& boot, const std::vector<HostMount>& host);

/// Where the machine keeps what it writes over the host's files in the mount at `path`.
std::string changes_directory(const MachineBoot& boot, const std::string& path);

}  // namespace skidpad::driver::process
