#include "harness/driver/process/package_advice.hpp"

#include <gtest/gtest.h>

namespace skidpad::driver::process {
namespace {

TEST(PackageAdvice, FollowsTheNearestKnownDistribution) {
  EXPECT_EQ(install_advice("etcd", "VERSION_ID=\"12\"\nID=debian\n"), "apt-get install etcd-server");
  EXPECT_EQ(install_advice("strace", "ID=\"rocky\"\r\nID_LIKE=\"rhel centos fedora\"\r\n"), "dnf install strace");
  EXPECT_EQ(install_advice("kubectl", "ID_LIKE=debian\nID=ubuntu"), "install kubectl in a directory on PATH");
  EXPECT_EQ(install_advice("etcd", ""), "install etcd in a directory on PATH");
}

}  // namespace
}  // namespace skidpad::driver::process
