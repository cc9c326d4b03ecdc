/// @file cluster_disks.hpp
/// The file systems of one cluster: a disk for each machine, and one of its size for each claim. All lie in the cluster's memory disks, and
/// go with those. Promise: a machine that loses power loses the unsynced writes on its disk, and on the volumes that no other machine uses.
/// Its logs lose nothing.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "harness/driver/process/loop_disk.hpp"

namespace skidpad::driver::process {

class ClusterDisks {
 public:
  /// Once the memory disks are mounted. It tries a power cut first; the error says why this host cannot have one.
  static Result<ClusterDisks> open(const std::string& state_directory);

  /// @param root  the machine's, which is empty
  Result<void> add_machine(const std::string& machine, const std::string& root);
  Result<void> sync_machine(const std::string& machine) const;
  /// Its disk, and the volumes that it uses.
  Result<void> flush(const std::string& machine);
  Result<void> remove_machine(const std::string& machine);
  /// Before its processes are killed, so that their end writes nothing.
  Result<void> cut_power(const std::string& machine);
  /// After that.
  Result<void> restore_power();

  /// Does what harness/client/machines/volume_requests.hpp asks for by now.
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
