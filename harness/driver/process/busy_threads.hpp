/// @file busy_threads.hpp
/// Finds out from /proc which descendants of a process have work to do.
/// Limits: a new thread is noticed only after a few checks. Without CONFIG_PROC_CHILDREN only the ancestor is seen.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace skidpad::driver::process {

class BusyThreads {
 public:
  /// The processes with a thread that is runnable or waits for a disk, without duplicates.
  std::vector<std::int64_t> processes_below(std::int64_t ancestor);

 private:
  void add_tree(std::int64_t pid);

  std::vector<std::pair<std::int64_t, std::string>> stat_files_;  ///< of each thread, with its process
  unsigned looks_ = 0;
};

}  // namespace skidpad::driver::process
