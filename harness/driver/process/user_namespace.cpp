#include "harness/driver/process/user_namespace.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>

namespace skidpad::driver::process {

bool is_privileged() {
  constexpr std::uint32_t needed = 1U << CAP_SYS_ADMIN | 1U << CAP_NET_ADMIN;
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  __user_cap_data_struct sets[2] = {};
  return ::syscall(SYS_capget, &header, sets) == 0 && (sets[0].effective & needed) == needed;
}

bool in_user_namespace() {
  const auto map = read_text("/proc/self/uid_map");
  return map && !map.value().ends_with(" 4294967295\n");  // the host's namespace maps every ID
}

Result<void> become_privileged() {
  if (is_privileged()) return success();
  const std::string user = std::to_string(::geteuid()), group = std::to_string(::getegid());
  if (::unshare(CLONE_NEWUSER) != 0) return system_error("create a user namespace");
  TRY(write_text("/proc/self/uid_map", "0 " + user + " 1"));
  TRY(write_text("/proc/self/setgroups", "deny"));
  return write_text("/proc/self/gid_map", "0 " + group + " 1");
}

Result<void> share_privileges_of(std::int64_t pid) {
  if (is_privileged()) return success();
  const FileDescriptor space(::open(("/proc/" + std::to_string(pid) + "/ns/user").c_str(), O_RDONLY | O_CLOEXEC));
  if (!space.open()) return system_error("join the cluster, which only root and the user who started it can do");
  // The kernel still counts a thread for a moment after it was joined.
  constexpr int attempts_max = 1000;
  for (int attempt = 1; ::setns(space.get(), CLONE_NEWUSER) != 0; ++attempt) {
    if (errno != EINVAL || attempt == attempts_max) return system_error("join the cluster's user namespace");
    ::usleep(1000);
  }
  return success();
}

}  // namespace skidpad::driver::process
