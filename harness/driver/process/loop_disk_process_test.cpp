#include "harness/driver/process/loop_disk.hpp"

#include <gtest/gtest.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <filesystem>

namespace skidpad::driver::process::loop_disk_process_test {
namespace {

namespace fs = std::filesystem;

class LoopDiskTest : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0 || ::access("/dev/loop-control", W_OK) != 0) GTEST_SKIP() << "needs root and loop devices";
    std::string name = "/tmp/skidpad-disk-XXXXXX";
    folder_ = ::mkdtemp(name.data());
    place_ = folder_ + "/parent/place";
    fs::create_directories(place_);
    auto created = LoopDisk::create(folder_ + "/image", place_, 16 << 20);
    ASSERT_TRUE(created) << created.error().message;
    disk_ = std::make_unique<LoopDisk>(std::move(created.value()));
  }
  void TearDown() override {
    if (!disk_) return;
    EXPECT_TRUE(disk_->remove());
    EXPECT_EQ(read_text("/proc/self/mounts").value().find(folder_), std::string::npos);
    fs::remove_all(folder_);
  }

  std::string folder_, place_;
  std::unique_ptr<LoopDisk> disk_;
};

TEST_F(LoopDiskTest, KeepsWhatWasSyncedAndLosesTheRest) {
  ASSERT_TRUE(append_durably(place_ + "/synced", "kept"));
  ASSERT_TRUE(write_text(place_ + "/unsynced", "lost"));
  ASSERT_TRUE(disk_->cut_power());
  EXPECT_FALSE(write_text(place_ + "/late", "x"));
  ASSERT_TRUE(disk_->restore_power());
  EXPECT_EQ(read_text(place_ + "/synced").value(), "kept");
  EXPECT_FALSE(fs::exists(place_ + "/unsynced") && fs::file_size(place_ + "/unsynced") > 0);
}

TEST_F(LoopDiskTest, AFailureSavesNothingThatWasNotSynced) {
  ASSERT_TRUE(append_durably(place_ + "/synced", "kept"));
  ASSERT_TRUE(write_text(place_ + "/unsynced", "lost"));
  ASSERT_TRUE(disk_->set_failing(true));
  ASSERT_TRUE(disk_->set_failing(false));
  EXPECT_EQ(read_text(place_ + "/synced").value(), "kept");
  EXPECT_FALSE(fs::exists(place_ + "/unsynced") && fs::file_size(place_ + "/unsynced") > 0);
}

TEST_F(LoopDiskTest, HasItsSizeUntilItGrows) {
  const std::string large(20 << 20, 'x');
  EXPECT_FALSE(write_text(place_ + "/large", large));
  ASSERT_TRUE(disk_->grow(64 << 20));
  ASSERT_TRUE(disk_->cut_power());
  ASSERT_TRUE(disk_->restore_power());
  EXPECT_TRUE(write_text(place_ + "/large", large));
}

TEST_F(LoopDiskTest, FollowsNoLinkThatTakesItsPlace) {
  fs::rename(folder_ + "/parent", folder_ + "/moved");
  fs::create_directories(folder_ + "/parent");
  fs::create_directories(folder_ + "/other");
  fs::create_directory_symlink(folder_ + "/other", place_);
  ASSERT_TRUE(disk_->cut_power());
  EXPECT_FALSE(write_text(folder_ + "/moved/place/file", "x"));
  EXPECT_FALSE(disk_->restore_power());
  EXPECT_TRUE(write_text(folder_ + "/other/file", "x"));
}

}  // namespace
}  // namespace skidpad::driver::process::loop_disk_process_test
