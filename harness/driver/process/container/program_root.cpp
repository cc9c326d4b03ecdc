#include "harness/driver/process/container/program_root.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <filesystem>
#include <set>

#include "harness/driver/process/confinement.hpp"

namespace skidpad::driver::process {
namespace {

namespace fs = std::filesystem;

/// A copy of a mount, taken while its source is still reachable by path.
struct DetachedMount {
  FileDescriptor tree;
  std::string destination;
  bool is_read_only = false;
};

Result<DetachedMount> detach_mount(const client::machines::ContainerMount& mount) {
  FileDescriptor tree(::open_tree(AT_FDCWD, mount.source.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE));
  if (!tree.open()) return system_error("open " + mount.source);
  return DetachedMount{std::move(tree), mount.destination, mount.is_read_only};
}

Result<void> attach_detached(const DetachedMount& mount) {
  struct stat facts{};
  if (::fstat(mount.tree.get(), &facts) != 0) return system_error("mount " + mount.destination);
  if (::access(mount.destination.c_str(), F_OK) != 0) {
    TRY(make_directories(fs::path(mount.destination).parent_path()));
    TRY(S_ISDIR(facts.st_mode) ? make_directories(mount.destination) : write_text(mount.destination, ""));
  }
  if (::move_mount(mount.tree.get(), "", AT_FDCWD, mount.destination.c_str(), MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_SYMLINKS) != 0) {
    return system_error("mount " + mount.destination);
  }
  return success();
}

/// Copies the node's links into the new root, and returns its folders.
Result<std::vector<DetachedMount>> take_node_folders(const std::string& root) {
  const std::set<std::string> own = {"/run", "/tmp", "/var", "/var/lib", "/var/log", "/var/tmp"};
  for (const std::string& folder : own) {
    TRY(make_directories(root + folder));
    if (folder.ends_with("/tmp")) ::chmod((root + folder).c_str(), 01777);
  }
  std::vector<DetachedMount> folders;
  for (const char* parent : {"/", "/var"}) {
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(parent, error)) {
      const std::string path = entry.path();
      if (own.contains(path)) continue;
      if (entry.is_symlink(error)) {
        fs::copy_symlink(path, root + path, error);
      } else if (entry.is_directory(error)) {
        TRY(folders.emplace_back(), detach_mount({path, path}));
      }
    }
  }
  return folders;
}

}  // namespace

Result<void> enter_program_root(const ContainerLaunch& launch, const std::string& scratch) {
  TRY(const std::vector<DetachedMount> folders, take_node_folders(scratch));
  std::vector<DetachedMount> volumes;
  for (const auto& mount : launch.mounts) {
    TRY(volumes.emplace_back(), detach_mount(mount));
  }
  TRY(bind_mount(scratch, scratch, Access::read_and_write));
  if (::chdir(scratch.c_str()) != 0 || ::syscall(SYS_pivot_root, ".", ".") != 0 || ::umount2(".", MNT_DETACH) != 0 || ::chdir("/") != 0) {
    return system_error("change the root");
  }
  for (const DetachedMount& folder : folders) TRY(attach_detached(folder));
  if (::mount("shm", "/dev/shm", "tmpfs", MS_NOSUID | MS_NODEV, "mode=1777,size=64m") != 0) return system_error("mount /dev/shm");
  for (const DetachedMount& volume : volumes) TRY(attach_detached(volume));
  TRY(make_directories(launch.working_directory));
  // Only now, since one volume may hold the mount point of another.
  for (const DetachedMount& volume : volumes) {
    if (!volume.is_read_only) continue;
    TRY(protect_mount(volume.destination, Access::read_only));
  }
  return success();
}

}  // namespace skidpad::driver::process
