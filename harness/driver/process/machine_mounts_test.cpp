#include "harness/driver/process/machine_mounts.hpp"

#include <gtest/gtest.h>

namespace skidpad::driver::process {
namespace {

std::string planned(const MachineBoot& boot) {
  const std::vector<HostMount> host{{"/", "ext4"},
                                    {"/proc", "proc"},
                                    {"/dev/shm", "tmpfs"},
                                    {"/home", "xfs"},
                                    {"/run/user/0", "tmpfs"},
                                    {"/tmp", "tmpfs"},
                                    {"/var/lib/docker", "xfs"},
                                    {"/srv/chroot/proc", "proc"},
                                    {"/var/lib/ci/cache", "ext4"},
                                    {"/home/me/machines", "tmpfs"},
                                    {"/home/me/other/machines", "tmpfs", memory_disks_source}};
  constexpr const char* kinds[] = {"copy", "read", "write", "own", "memory"};
  std::string text;
  for (const MachineMount& mount : plan_mounts(boot, host)) {
    text += std::string(kinds[static_cast<int>(mount.kind)]) + " " + mount.path + "\n";
  }
  return text;
}

TEST(MachineMounts, LetNothingOfTheHostBeWrittenButTheMachinesOwnDirectory) {
  MachineBoot boot;
  boot.directory = "/home/me/machines/a";
  boot.visible_paths = {"/tmp/build/bin/etcd", "/tmp/build", "/usr/bin", "/var/lib/ci/job/bin", "/tmp/etcd", "/tmp"};
  boot.watched_paths = {"/home/me/catalog"};
  EXPECT_EQ(planned(boot), R"(copy /
own /etc/kubernetes
copy /home
read /home/me/catalog
memory /home/me/machines
write /home/me/machines/a
memory /run
own /tmp
copy /tmp/build
copy /tmp/etcd
own /var/lib
copy /var/lib/ci
copy /var/lib/ci/cache
)");
  boot.is_confined = false;
  EXPECT_EQ(planned(boot), "read /home/me/catalog\nwrite /home/me/machines/a\nown /tmp\nwrite /tmp/build\nwrite /tmp/etcd\n");
}

}  // namespace
}  // namespace skidpad::driver::process
