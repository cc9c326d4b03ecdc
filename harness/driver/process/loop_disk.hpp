/// @file loop_disk.hpp
/// An ext4 file system in a sparse file, which can lose what was not synced. Needs root, loop devices and mkfs.ext4.
/// Promise: it acts only through a handle that it has checked to be on its own loop device, so no link or other mount can redirect it. The
/// loop device is released with its last mount, so unmounting a parent folder leaves nothing behind.
#pragma once

#include <cstdint>

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

class LoopDisk {
 public:
  /// @param image  a new file, where no machine can write  @param place  an empty directory
  static Result<LoopDisk> create(std::string image, std::string place, std::uint64_t size_bytes);

  Result<void> sync() const;
  /// Drops what was not synced. Processes that have the file system open get errors from now on.
  Result<void> cut_power();
  /// After cut_power(): mounts what is left at the same place.
  Result<void> restore_power();
  /// Where the kernel refuses to resize a mounted file system, the next restore_power() does it.
  Result<void> grow(std::uint64_t size_bytes);
  bool waits_to_grow() const { return waits_to_grow_; }
  /// Takes all free space, or gives it back. The setting survives a power cut.
  Result<void> set_full(bool is_full);
  /// Drops what was not synced, and makes every access fail, even after a power cut. When the fault ends, the file system is mounted again;
  /// processes that still have it open keep getting errors.
  Result<void> set_failing(bool is_failing);
  /// Puts an empty file system of the same size in its place.
  Result<void> replace();
  const std::string& place() const { return place_; }
  /// Unmounts it, and deletes the image.
  Result<void> remove();

 private:
  LoopDisk(std::string image, std::string place) : image_(std::move(image)), place_(std::move(place)) {}
  Result<void> attach();
  Result<void> mount();
  Result<void> unmount();
  Result<void> format(std::uint64_t size_bytes);
  Result<void> apply_troubles();

  std::string image_, place_, device_path_;
  FileDescriptor device_, root_, ballast_;
  bool waits_to_grow_ = false, is_full_ = false, is_failing_ = false;
};

}  // namespace skidpad::driver::process
