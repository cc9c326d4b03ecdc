#include "harness/driver/process/memory_disks.hpp"

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/magic.h>
#include <linux/seccomp.h>
#include <mntent.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <memory>

#include "harness/driver/process/machine_mounts.hpp"

namespace skidpad::driver::process {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t spare_kib_min = 6 << 20;

/// Also onto another file system.
void move_file(const fs::path& from, const fs::path& to) {
  std::error_code error;
  fs::rename(from, to, error);
  if (error) fs::copy_file(from, to, fs::copy_options::overwrite_existing, error);
}

}  // namespace

std::string machines_directory(const std::string& state_directory) { return state_directory + "/machines"; }

std::string volumes_directory(const std::string& state_directory) { return machines_directory(state_directory) + "/.volumes"; }

std::string disk_images_directory(const std::string& state_directory) { return machines_directory(state_directory) + "/.images"; }

bool memory_for_disks() {
  std::ifstream file("/proc/meminfo");
  std::uint64_t kib = 0;
  for (std::string word; file >> word;) {
    if (word == "MemAvailable:") return file >> kib && kib >= spare_kib_min;
  }
  return false;
}

bool can_hold_changes(const std::string& directory) {
  struct statfs facts {};
  constexpr decltype(facts.f_type) unfit[] = {OVERLAYFS_SUPER_MAGIC, NFS_SUPER_MAGIC, FUSE_SUPER_MAGIC, V9FS_MAGIC, CIFS_SUPER_MAGIC, SMB2_SUPER_MAGIC, ECRYPTFS_SUPER_MAGIC};
  return ::statfs(directory.c_str(), &facts) != 0 || std::ranges::count(unfit, facts.f_type) == 0;
}

Result<void> mount_memory_disks(const std::string& state_directory) {
  const std::string path = machines_directory(state_directory);
  TRY(make_directories(path));
  // etcd reserves 128 MiB for its log before it starts: in huge pages that takes a tenth of the time. Kernels without them do as before.
  for (const char* options : {"mode=755,huge=within_size", "mode=755"}) {
    if (::mount(memory_disks_source, path.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, options) == 0) return success();
  }
  return system_error("mount " + path);
}

void keep_etcd_logs_sparse() {
  constexpr std::uint32_t segment_bytes = 64'000'000;
  sock_filter steps[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
                         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fallocate, 0, 3),
                         BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, args[3])),
                         BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, segment_bytes, 0, 1),
                         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EOPNOTSUPP),
                         BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
  const sock_fprog filter{std::size(steps), steps};
  (void)::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &filter);
}

std::vector<std::string> memory_disks() {
  std::vector<std::string> found;
  const std::unique_ptr<FILE, decltype(&::endmntent)> mounts(::setmntent("/proc/self/mounts", "r"), ::endmntent);
  if (!mounts) return found;
  while (const mntent* mount = ::getmntent(mounts.get())) {
    if (mount->mnt_fsname == std::string_view(memory_disks_source)) found.push_back(fs::path(mount->mnt_dir).parent_path());
  }
  return found;
}

bool has_memory_disks(const std::string& state_directory) {
  const auto all = memory_disks();
  return std::find(all.begin(), all.end(), state_directory) != all.end();
}

Result<void> unmount_memory_disks(const std::string& state_directory) {
  if (!has_memory_disks(state_directory)) return success();
  const std::string path = machines_directory(state_directory);
  std::error_code error;
  for (fs::directory_iterator machine(path, error), end; !error && machine != end; machine.increment(error)) {
    if (!machine->path().filename().native().starts_with('.')) keep_logs(state_directory, machine->path().filename().string());
  }
  // What still looks at a file in there keeps it until it closes it; the path is free at once.
  if (::umount2(path.c_str(), MNT_DETACH) == 0) return success();
  Result<void> failure = system_error("unmount " + path);
  if (!has_memory_disks(state_directory)) return success();  // another process has cleaned up meanwhile
  return failure;
}

Result<void> DiskLinks::open(const std::string& state_directory) {
  path_ = machines_directory(state_directory);
  TRY(make_directories(path_));
  covered_ = FileDescriptor(::open(path_.c_str(), O_PATH | O_CLOEXEC));
  if (!covered_.open()) return system_error("open " + path_);
  return success();
}

void DiskLinks::add(const std::string& machine_name) const {
  remove(machine_name);
  const std::string disk = "/proc/" + std::to_string(::getpid()) + "/root" + path_ + "/" + machine_name;
  if (covered_.open()) (void)!::symlinkat(disk.c_str(), covered_.get(), machine_name.c_str());
}

void DiskLinks::remove(const std::string& machine_name) const {
  if (covered_.open()) ::unlinkat(covered_.get(), machine_name.c_str(), 0);
}

void keep_logs(const std::string& state_directory, const std::string& machine_name) {
  const fs::path from = fs::path(machines_directory(state_directory)) / machine_name;
  const fs::path kept = fs::path(state_directory) / "logs" / machine_name;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(from, fs::directory_options::skip_permission_denied, error), end; !error && entry != end; entry.increment(error)) {
    if (entry->path().filename() == "containers" && entry->path().parent_path().parent_path().native().ends_with("/kubelet/pods")) entry.disable_recursion_pending();  // their own files
    if (entry->path().extension() != ".log" || entry->is_symlink(error) || !entry->is_regular_file(error)) continue;
    const fs::path below = entry->path().lexically_relative(from);
    const fs::path to = *below.begin() == logs_beside_disk ? kept / "disk" / below.lexically_relative(logs_beside_disk) : kept / below;
    fs::create_directories(to.parent_path(), error);
    move_file(entry->path(), to);
  }
}

}  // namespace skidpad::driver::process
