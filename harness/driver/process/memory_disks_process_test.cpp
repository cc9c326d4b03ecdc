#include "harness/driver/process/memory_disks.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <future>

#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad::driver::process::memory_disks_process_test {

// After a killed run, `skidpad down` can meet the supervisor or another run at the cleanup. Many folders keep both busy between their check
// for the mount and the unmount.
TEST(MemoryDisks, TwoMayUnmountThemAtOnce) {
  const runtime::ScratchFolder state;
  const std::string directory = state.path();
  for (int round = 0; round < 5; ++round) {
    ASSERT_TRUE(mount_memory_disks(directory));
    for (int i = 0; i < 2000; ++i) std::filesystem::create_directories(machines_directory(directory) + "/a/" + std::to_string(i));
    auto other = std::async(std::launch::async, unmount_memory_disks, directory);
    const auto own = unmount_memory_disks(directory);
    const auto others = other.get();
    EXPECT_TRUE(own) << own.error().message;
    EXPECT_TRUE(others) << others.error().message;
    ASSERT_FALSE(has_memory_disks(directory));
  }
}

}  // namespace skidpad::driver::process::memory_disks_process_test
