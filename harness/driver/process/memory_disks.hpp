/// @file memory_disks.hpp
/// The machines' disks of one cluster in memory: DIR/machines is a tmpfs where the host has memory to spare.
/// Syncs to the host's disk would cost milliseconds each, more on a busy host, and protect nothing. cluster_disks.hpp makes them count.
#pragma once

#include <vector>

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

/// "DIR/machines".
std::string machines_directory(const std::string& state_directory);
/// The data of provisioned volumes: beside the machines' disks, under a name that no machine can have.
std::string volumes_directory(const std::string& state_directory);
/// The images of cluster_disks.hpp, likewise. No machine sees them.
std::string disk_images_directory(const std::string& state_directory);
/// In a machine's directory: has the logs, by their paths on its disk, if that can lose writes.
inline constexpr char logs_beside_disk[] = "logs";

/// Whether the host has memory for them: three etcd members take up to 400 MB.
bool memory_for_disks();
/// Whether its file system can keep what a machine writes over the host's files: a container's root and a network file system cannot.
bool can_hold_changes(const std::string& directory);
Result<void> mount_memory_disks(const std::string& state_directory);
/// etcd reserves 128 MB for its log, which here is memory. In the processes that this thread starts from now on, that call is answered as by a file system
/// without reservations, so that etcd only sets the size. Does nothing on a kernel without seccomp.
void keep_etcd_logs_sparse();
/// The state directories whose machines have their disks in memory now, as this process sees the host's mounts.
std::vector<std::string> memory_disks();
bool has_memory_disks(const std::string& state_directory);
/// All that is on them is gone afterwards, but for the logs, which are kept in DIR/logs.
Result<void> unmount_memory_disks(const std::string& state_directory);

/// Without root, only the supervisor sees the mount. For everybody else, DIR/machines/<machine> is then a link that leads there through /proc.
class DiskLinks {
 public:
  /// Before the mount covers the directory. Without this call, the others do nothing.
  Result<void> open(const std::string& state_directory);
  void add(const std::string& machine_name) const;
  void remove(const std::string& machine_name) const;

 private:
  std::string path_;
  FileDescriptor covered_;
};

/// Moves a machine's logs to DIR/logs/<machine>, which outlives it: what it said is needed most when it is gone.
void keep_logs(const std::string& state_directory, const std::string& machine_name);

}  // namespace skidpad::driver::process
