/// @file memory_limit.hpp
/// Kills all processes of a container once they use more than its limit, as the kernel does under cgroup v2.
/// It counts anonymous and mapped shared memory. A cgroup would also count the files of the cluster's disks, which lie in memory here, and
/// would need root. Limits: a peak of less than 50 ms may go unnoticed, and programs cannot read their limit in /sys/fs/cgroup.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <ctime>
#include <map>
#include <string>
#include <vector>

namespace skidpad::driver::process {

class MemoryLimit {
 public:
  MemoryLimit() = default;
  /// @param bytes_max  0 for no limit  @param mark  a file that is created before the kill
  MemoryLimit(std::int64_t bytes_max, std::string mark) : bytes_max_(bytes_max), mark_(std::move(mark)) {}

  /// Null without a limit.
  const timespec* time_between_checks() const;
  /// The container is whatever shares the mount namespace of its first process. It may be called more often than needed.
  void enforce_on(pid_t first);

 private:
  std::vector<pid_t> members_with(pid_t first);

  std::int64_t bytes_max_ = 0;
  std::string mark_;
  std::chrono::steady_clock::time_point next_check_;
  std::map<pid_t, int> checks_outside_;  ///< by process of the machine: how often it was found outside the container
};

}  // namespace skidpad::driver::process
