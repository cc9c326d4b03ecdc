#include "harness/runtime/real/contained_start.hpp"

#include <linux/capability.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>
#include <thread>

#include "harness/runtime/mounting_process.hpp"

namespace skidpad::runtime {
namespace {

/// Affects only the calling thread and the processes that it starts.
void mount_run_folder(const ProcessSpec::Folder& folder) {
  if (::unshare(CLONE_NEWNS) != 0 || ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return;
  if (::mount("skidpad", "/var/run", "tmpfs", MS_NOSUID | MS_NODEV, "size=1m,mode=755") != 0) return;
  std::error_code error;
  std::filesystem::create_directories(folder.seen_at, error);
  (void)::mount(folder.path.c_str(), folder.seen_at.c_str(), nullptr, MS_BIND, nullptr);
}

}  // namespace

void hand_no_capability_down() {
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  __user_cap_data_struct sets[2] = {};
  ASSERT(::syscall(SYS_capget, &header, sets) == 0);
  sets[0].inheritable = sets[1].inheritable = 0;
  ASSERT(::syscall(SYS_capset, &header, sets) == 0);
}

void start_contained(const ProcessSpec& spec, const std::function<void()>& start) {
  if (may_mount(spec)) return start();
  // Uses a separate thread, because a dropped capability cannot be regained.
  std::thread([&] {
    hand_no_capability_down();
    if (spec.run_folder) mount_run_folder(*spec.run_folder);
    start();
  }).join();
}

}  // namespace skidpad::runtime
