/// @file night_lock.hpp
/// Allows one `skidpad matrix` at a time in a night's folder.
/// Promise: if the command is killed, its runs keep the lock until the last of them has ended. So no run ever writes into another's
/// directory.
#pragma once

#include <string>

namespace skidpad::cli {

class NightLock {
 public:
  /// Creates the folder if needed, and waits for what a killed night left running. Throws UsageError if another night is running there.
  explicit NightLock(const std::string& directory);
  ~NightLock();
  NightLock(const NightLock&) = delete;
  NightLock& operator=(const NightLock&) = delete;

 private:
  int descriptor_;
};

/// Whether runs are in progress there. False if the path is not a folder.
bool is_night_going_on(const std::string& directory);

}  // namespace skidpad::cli
