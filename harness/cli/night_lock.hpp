/// @file night_lock.hpp
/// One `skidpad matrix` at a time in a night's folder.
/// Promise: runs of a killed one hold the folder until the last of them has ended, so that no run ever writes into another's directory.
#pragma once

#include <string>

namespace skidpad::cli {

class NightLock {
 public:
  /// Makes the folder where it is missing, and waits for what a killed night left running. Throws UsageError if another night goes on
  /// there.
  explicit NightLock(const std::string& directory);
  ~NightLock();
  NightLock(const NightLock&) = delete;
  NightLock& operator=(const NightLock&) = delete;

 private:
  int descriptor_;
};

/// Whether runs are being made there. False for what is no folder.
bool is_night_going_on(const std::string& directory);

}  // namespace skidpad::cli
