/// @file cluster_disks.hpp
/// The file systems of one cluster: a disk for each machine, and one of the requested size for each claim. All are stored on the cluster's
/// memory disks, and are deleted with them.
/// Promise: a machine that loses power loses the unsynced writes on its disk, and on the volumes that no other machine uses. Its logs lose
/// nothing.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "harness/driver/process/loop_disk.hpp"

namespace skidpad::driver::process {

class ClusterDisks {
 public:
  /// Call after the memory disks are mounted. Tries a power cut first; an error says why this host does not support one.
  static Result<ClusterDisks> open(const std::string& state_directory);

  /// @param root  the machine's root directory, which must be empty
  Result<void> add_machine(const std::string& machine, const std::string& root);
  Result<void> sync_machine(const std::string& machine) const;
  /// Syncs the machine's disk and the volumes that it uses.
  Result<void> flush(const std::string& machine);
  Result<void> remove_machine(const std::string& machine);
  /// Call before killing the machine's processes, so that they write nothing as they exit.
  Result<void> cut_power(const std::string& machine);
  /// Call after the processes have been killed.
  Result<void> restore_power();

  /// Handles the pending requests described in harness/client/machines/volume_requests.hpp.
  Result<void> serve_volume_requests();
  /// Null if there is none of that handle.
  LoopDisk* volume(const std::string& handle) { return volumes_.contains(handle) ? &volumes_.at(handle).disk : nullptr; }

 private:
  struct Volume {
    LoopDisk disk;
    std::uint64_t size_bytes = 0;
    std::set<std::string> users{};
  };

  explicit ClusterDisks(const std::string& state_directory);
  Result<void> provide(const std::string& handle, std::uint64_t size_bytes);
  Result<void> follow_users();

  std::string images_, volumes_directory_;
  FileDescriptor users_folder_;
  std::map<std::string, LoopDisk> machines_;
  std::map<std::string, Volume> volumes_;
  std::vector<LoopDisk*> without_power_;
};

}  // namespace skidpad::driver::process
