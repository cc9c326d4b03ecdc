#include "harness/driver/process/confinement.hpp"

#include <linux/capability.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>

namespace skidpad::driver::process {
namespace {

/// The capabilities for files and users, and for the machine's own processes and network.
constexpr int capabilities_kept[] = {CAP_CHOWN,      CAP_DAC_OVERRIDE,     CAP_FOWNER,  CAP_FSETID,     CAP_SETFCAP,
                                     CAP_SETUID,     CAP_SETGID,           CAP_SETPCAP, CAP_SYS_CHROOT, CAP_KILL,
                                     CAP_SYS_PTRACE, CAP_NET_BIND_SERVICE, CAP_NET_RAW, CAP_NET_ADMIN};

Result<void> mount_new(const char* type, const std::string& target, unsigned long flags, const char* options) {
  if (::mount(type, target.c_str(), type, flags | MS_NOSUID, options) != 0) return system_error("mount " + target);
  return success();
}

/// Creates a separate device node, so that a chmod does not affect the host. A user namespace cannot create one, and uses the host's.
Result<void> copy_device(const std::string& host, const std::string& own) {
  struct stat facts{};
  if (::stat(host.c_str(), &facts) != 0) return success();
  if (::mknod(own.c_str(), S_IFCHR, facts.st_rdev) == 0 && ::chmod(own.c_str(), 0666) == 0) return success();
  TRY(write_text(own, ""));
  if (::mount(host.c_str(), own.c_str(), nullptr, MS_BIND, nullptr) != 0) return system_error("bind " + own);
  return success();
}

}  // namespace

Result<void> bind_mount(const std::string& source, const std::string& target, Access access) {
  if (::mount(source.c_str(), target.c_str(), nullptr, MS_BIND, nullptr) != 0) return system_error("bind " + target);
  return protect_mount(target, access);
}

Result<void> protect_mount(const std::string& target, Access access) {
  struct statvfs facts{};
  if (::statvfs(target.c_str(), &facts) != 0) return system_error("protect " + target);
  const unsigned long as_before = facts.f_flag & (MS_RDONLY | MS_NOSUID | MS_NOEXEC);  // the same bits in both calls
  if (::mount(nullptr, target.c_str(), nullptr, MS_REMOUNT | MS_BIND | MS_NODEV | as_before | (access == Access::read_only ? MS_RDONLY : 0),
              nullptr) != 0) {
    return system_error("protect " + target);
  }
  return success();
}

Result<void> make_own_devices(const std::string& host_devices) {
  TRY(mount_new("tmpfs", "/dev", 0, "mode=755"));
  for (const char* name : {"/null", "/zero", "/full", "/random", "/urandom", "/tty"}) {
    TRY(copy_device(host_devices + name, std::string("/dev") + name));
  }
  for (const char* directory : {"/dev/pts", "/dev/shm"}) TRY(make_directories(directory));
  TRY(mount_new("devpts", "/dev/pts", MS_NOEXEC, "newinstance,ptmxmode=0666,mode=0620"));
  TRY(mount_new("tmpfs", "/dev/shm", MS_NODEV, "mode=1777"));
  const std::pair<const char*, const char*> links[] = {
      {"/dev/ptmx", "pts/ptmx"}, {"/dev/fd", "/proc/self/fd"}, {"/dev/stdin", "fd/0"}, {"/dev/stdout", "fd/1"}, {"/dev/stderr", "fd/2"}};
  for (const auto& [link, to] : links) {
    if (::symlink(to, link) != 0) return system_error(std::string("make ") + link);
  }
  return success();
}

Result<void> protect_kernel_settings() {
  namespace fs = std::filesystem;
  std::error_code error;
  for (const fs::directory_entry& entry : fs::directory_iterator("/proc", error)) {
    const fs::file_status status = entry.symlink_status(error);
    const bool is_process = entry.path().filename().string().find_first_not_of("0123456789") == std::string::npos;
    const bool can_change =
        fs::is_directory(status) || (fs::is_regular_file(status) && (status.permissions() & fs::perms::owner_write) != fs::perms::none);
    if (can_change && !is_process) {
      TRY(bind_mount(entry.path(), entry.path(), Access::read_only));
    }
  }
  if (error) return system_error("list /proc", error.value());
  return success();
}

Result<void> give_up_capabilities() {
  std::uint64_t kept = 0;
  for (const int capability : capabilities_kept) kept |= std::uint64_t{1} << capability;
  __user_cap_header_struct header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
  __user_cap_data_struct sets[2] = {};
  if (::syscall(SYS_capget, &header, sets) != 0) return system_error("read the capabilities");
  sets[0].inheritable = 1U << CAP_SYS_ADMIN;  // while the bounding set still allows it
  sets[1].inheritable = 0;
  if (::syscall(SYS_capset, &header, sets) != 0) return system_error("keep the kubelet's capability");
  for (int capability = 0; ::prctl(PR_CAPBSET_READ, capability) >= 0; ++capability) {
    if ((kept >> capability & 1) == 0 && ::prctl(PR_CAPBSET_DROP, capability) != 0) {
      return system_error("give up capability " + std::to_string(capability));
    }
  }
  for (__user_cap_data_struct& half : sets) {
    half.effective = half.permitted &= static_cast<std::uint32_t>(kept);
    kept >>= 32;
  }
  if (::syscall(SYS_capset, &header, sets) != 0) return system_error("give up capabilities");
  return success();
}

}  // namespace skidpad::driver::process
