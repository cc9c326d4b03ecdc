#include "harness/driver/process/machine_root.hpp"

#include <fcntl.h>
#include <mntent.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>

#include "harness/driver/process/confinement.hpp"
#include "harness/driver/process/machine_mounts.hpp"
#include "harness/driver/process/rootless_mounts.hpp"
#include "harness/driver/process/user_namespace.hpp"

namespace skidpad::driver::process {
namespace {

namespace fs = std::filesystem;

/// A mount with open handles for all that it needs from the host, whose paths are unreachable once the root has changed. So a link that the
/// machine has created cannot redirect it.
struct OpenMount {
  MachineMount plan;
  bool covers_host = true;
  bool is_directory = true;
  FileDescriptor source, changes, scratch;
};

FileDescriptor handle_of(const std::string& path) { return FileDescriptor(::open(path.c_str(), O_PATH | O_CLOEXEC)); }
std::string path_of(const FileDescriptor& handle) { return "/proc/self/fd/" + std::to_string(handle.get()); }
bool is_on_host(const MachineMount& plan) { return ::access(plan.path.c_str(), F_OK) == 0; }

std::vector<HostMount> host_mounts() {
  std::vector<HostMount> found;
  const std::unique_ptr<FILE, decltype(&::endmntent)> mounts(::setmntent("/proc/self/mounts", "r"), ::endmntent);
  while (const mntent* mount = mounts ? ::getmntent(mounts.get()) : nullptr) {
    found.push_back({mount->mnt_dir, mount->mnt_type, mount->mnt_fsname});
  }
  return found;
}

/// Returns each path both as written and with its links resolved.
std::vector<std::string> with_real_paths(const std::vector<std::string>& paths) {
  std::vector<std::string> all;
  for (const std::string& path : paths) {
    std::error_code missing;
    const fs::path real = fs::canonical(path, missing), written = fs::absolute(path).lexically_normal();
    if (missing) continue;
    all.push_back(written.has_filename() ? written : written.parent_path());
    all.push_back(real);
  }
  return all;
}

/// None if the source no longer exists on the host, or is neither a file nor a directory.
Result<std::optional<OpenMount>> open_mount(MachineMount plan, const MachineBoot& boot) {
  OpenMount mount{.plan = std::move(plan)};
  mount.covers_host = is_on_host(mount.plan);
  if (mount.plan.kind == MountKind::memory) return std::optional(std::move(mount));
  if (mount.plan.kind == MountKind::own_directory) {
    TRY(make_directories(mount.plan.source));
  }
  if (mount.plan.path == "/tmp") ::chmod(mount.plan.source.c_str(), 01777);
  mount.source = handle_of(mount.plan.source);
  struct stat facts{};
  if (::fstat(mount.source.get(), &facts) != 0 || !(S_ISDIR(facts.st_mode) || S_ISREG(facts.st_mode))) return std::optional<OpenMount>();
  mount.is_directory = S_ISDIR(facts.st_mode);
  if (mount.plan.kind == MountKind::copy_on_write && mount.is_directory) {
    const std::string layer = changes_directory(boot, mount.plan.path);
    TRY(remove_tree(layer + ".work"));  // the kernel refuses the work directory of an earlier volatile mount
    TRY(make_directories(layer + ".work"));
    const bool is_new = ::access(layer.c_str(), F_OK) != 0;
    TRY(make_directories(layer));
    if (is_new && in_user_namespace()) take_over_directories(mount.plan.source, layer, boot.visible_paths);
    ::chmod(layer.c_str(), facts.st_mode | S_IRWXU);
    (void)!::chown(layer.c_str(), facts.st_uid, facts.st_gid);
    mount.changes = handle_of(layer);
    mount.scratch = handle_of(layer + ".work");
  }
  return std::optional(std::move(mount));
}

bool lay_changes_over(const OpenMount& mount, const std::string& target) {
  const std::string layers = "lowerdir=" + path_of(mount.source) + ",upperdir=" + path_of(mount.changes) +
                             ",workdir=" + path_of(mount.scratch) + ",index=off" + (in_user_namespace() ? ",userxattr" : "");
  // Volatile (Linux 5.10): otherwise a machine that is switched off would wait for the host's whole disk to be synced.
  if (::mount("overlay", target.c_str(), "overlay", MS_NODEV, (layers + ",volatile").c_str()) != 0 &&
      ::mount("overlay", target.c_str(), "overlay", MS_NODEV, layers.c_str()) != 0) {
    return false;
  }
  // The kernel creates these without any permission, so that an ordinary user could not remove them after a killed run.
  for (const char* directory : {"work", "work/incompat", "work/incompat/volatile"}) ::fchmodat(mount.scratch.get(), directory, S_IRWXU, 0);
  return true;
}

Result<void> attach(const OpenMount& mount, const std::string& target) {
  const MountKind kind = mount.plan.kind;
  if (kind == MountKind::memory) {
    return ::mount("tmpfs", target.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "mode=755") == 0 ? Result<void>(success())
                                                                                            : system_error("mount " + target);
  }
  if (mount.changes.open() && lay_changes_over(mount, target)) return success();
  if (kind == MountKind::writable) {  // recursive, to include the machine's disk or the volumes mounted below it
    if (::mount(path_of(mount.source).c_str(), target.c_str(), nullptr, MS_BIND | MS_REC, nullptr) != 0) {
      return system_error("bind " + target);
    }
    return protect_mount(target, Access::read_and_write);
  }
  return bind_mount(path_of(mount.source), target, kind == MountKind::own_directory ? Access::read_and_write : Access::read_only);
}

Result<void> make_mount_point(const std::string& path, bool is_directory) {
  std::error_code error;
  // Such as /etc/resolv.conf, which may lead into the host's /run.
  if (fs::is_symlink(path, error) && !fs::exists(path, error)) {
    return make_mount_point(fs::path(path).parent_path() / fs::read_symlink(path, error), is_directory);
  }
  if (fs::exists(path, error)) return success();
  TRY(make_directories(is_directory ? path : fs::path(path).parent_path().string()));
  return is_directory ? success() : write_text(path, "");
}

/// Keeps later mounts from propagating to the host. @param kind  with MS_SLAVE, the host's mounts still propagate here
Result<void> make_mounts_private(unsigned long kind = MS_PRIVATE) {
  const auto make_private = [kind](const char* path) { return ::mount(nullptr, path, nullptr, MS_REC | kind, nullptr) == 0; };
  if (make_private("/")) return success();
  // In a plain chroot "/" is no mount point, but /proc is one. A copy of the tree that is mounted there can be the root.
  if (errno == EINVAL && make_private("/proc") && ::mount("/", "/proc", nullptr, MS_BIND | MS_REC, nullptr) == 0 &&
      ::chroot("/proc") == 0 && ::chdir("/") == 0 && make_private("/")) {
    return success();
  }
  return system_error("make mounts private");
}

Result<void> mount_own_proc() {
  if (::mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0) return system_error("mount /proc");
  return success();
}

/// The host's tree covers the machine's /sys afterwards, until it is unmounted.
Result<void> change_root(const OpenMount& root, const MachineBoot& boot) {
  const std::string place = boot.directory + "/root";
  TRY(make_directories(place));
  TRY(attach(root, place));
  for (const char* directory : {"/dev", "/proc", "/sys"}) TRY(make_directories(place + directory));
  // Where that is forbidden, /sys is empty.
  (void)::mount("sysfs", (place + "/sys").c_str(), "sysfs", MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr);
  if (::syscall(SYS_pivot_root, place.c_str(), (place + "/sys").c_str()) != 0 || ::chdir("/") != 0) {
    return system_error("change the root to " + place);
  }
  return success();
}

/// The machine's own /etc/NAME, which is on its disk for the provider to change.
Result<MachineMount> etc_file(const MachineBoot& boot, const std::string& name, const std::string& otherwise) {
  const std::string own = boot.root + "/etc/" + name;
  TRY(make_directories(boot.root + "/etc"));
  std::error_code missing;
  if (fs::file_size(own, missing) == 0 || missing) {  // a power cut may have emptied it
    TRY(write_text(own, otherwise));
  }
  return MachineMount{MountKind::writable, "/etc/" + name, own};
}

Result<std::vector<OpenMount>> open_mounts(MachineBoot boot) {
  boot.visible_paths = with_real_paths(boot.visible_paths);
  boot.watched_paths = with_real_paths(boot.watched_paths);
  const std::vector<HostMount> host = host_mounts();
  std::vector<MachineMount> plans = plan_mounts(boot, host);
  if (in_user_namespace()) {
    TRY(plans, split_at_locked_mounts(plans, boot, host));
  }
  TRY(plans.emplace_back(), etc_file(boot, "resolv.conf", "nameserver 127.0.0.1\noptions ndots:5 timeout:1 attempts:2\n"));
  TRY(plans.emplace_back(), etc_file(boot, "hosts", "127.0.0.1 localhost\n" + boot.address + " " + boot.name + "\n"));
  std::vector<OpenMount> mounts;
  for (MachineMount& plan : plans) {
    if (!boot.is_confined && !is_on_host(plan)) continue;  // its mount point would be created on the host
    TRY(std::optional<OpenMount> mount, open_mount(std::move(plan), boot));
    if (mount) mounts.push_back(std::move(*mount));
  }
  return mounts;
}

}  // namespace

Result<void> enter_machine_root(const MachineBoot& boot) {
  TRY(make_mounts_private(boot.shared_directory.empty() ? MS_PRIVATE : MS_SLAVE));
  TRY(const std::vector<OpenMount> mounts, open_mounts(boot));
  if (boot.is_confined) {
    TRY(change_root(mounts.front(), boot));
  }
  TRY(mount_own_proc());
  if (boot.is_confined) {
    TRY(make_own_devices("/sys/dev"));
  }
  for (const OpenMount& mount : mounts) {
    if (mount.plan.path == "/") continue;
    // A link would lead into /run, of which some containers have their own.
    if (std::error_code error; boot.is_confined && mount.plan.path == "/etc/resolv.conf" && fs::is_symlink(mount.plan.path, error)) {
      fs::remove(mount.plan.path, error);
    }
    Result<void> point = make_mount_point(mount.plan.path, mount.is_directory);
    if (!point && !mount.covers_host) continue;  // a read-only root cannot get the mount point
    TRY(std::move(point));
    TRY(attach(mount, mount.plan.path));
  }
  if (!boot.is_confined) return success();
  (void)!::symlink("/run", "/var/run");  // for service accounts, if the host has none
  if (::umount2("/sys", MNT_DETACH) != 0) return system_error("let go of the host's root");
  return protect_kernel_settings();
}

Result<void> mount_copy_on_write(const std::string& files, const std::string& changes, const std::string& target) {
  for (const std::string& directory : {changes, changes + ".work", target}) TRY(make_directories(directory));
  const OpenMount mount{.plan = {}, .source = handle_of(files), .changes = handle_of(changes), .scratch = handle_of(changes + ".work")};
  if (!lay_changes_over(mount, target)) return system_error("mount an overlay of " + files);
  return success();
}

Result<void> try_own_mounts() {
  TRY(make_mounts_private());
  return mount_own_proc();
}

Result<void> try_copy_on_write() {
  TRY(make_mounts_private());
  if (::mount("tmpfs", "/dev", "tmpfs", 0, nullptr) != 0) return system_error("mount a tmpfs");  // not every host has a /tmp
  for (const char* directory : {"/dev/files", "/dev/changes", "/dev/work", "/dev/root"}) ::mkdir(directory, 0755);
  const OpenMount root{.plan = {},
                       .source = handle_of(in_user_namespace() ? "/dev/files" : "/"),
                       .changes = handle_of("/dev/changes"),
                       .scratch = handle_of("/dev/work")};
  if (!lay_changes_over(root, "/dev/root")) return system_error("mount an overlay");
  return success();
}

}  // namespace skidpad::driver::process
