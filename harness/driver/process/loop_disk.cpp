#include "harness/driver/process/loop_disk.hpp"

#include <fcntl.h>
#include <linux/loop.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>

#include "harness/runtime/real/host_command.hpp"

namespace skidpad::driver::process {
namespace {

// EXT4_IOC_SHUTDOWN and EXT4_GOING_FLAGS_NOLOGFLUSH, which the headers of Linux have only since 6.4.
constexpr unsigned long ext4_shut_down = _IOR('X', 125, std::uint32_t);
constexpr std::uint32_t ext4_without_flush = 2;

/// @param code_max  the highest exit code that is a success
Result<void> run_ext4_tool(std::vector<std::string> words, int code_max = 0) {
  const std::string name = words.front();
  for (const std::string folder : {"/usr/sbin/", "/sbin/"}) {
    if (::access((folder + name).c_str(), X_OK) == 0) words.front() = folder + name;
  }
  TRY(const runtime::HostCommandEnd ended, runtime::run_host_command({.words = std::move(words)}));
  if (ended.code <= code_max) return success();
  return Error(ErrorCode::io,
               name + " exited with " + std::to_string(ended.code) + ": " + ended.error_output.substr(0, ended.error_output.find('\n')));
}

Result<void> size_image(const std::string& image, int flags, std::uint64_t size_bytes) {
  const FileDescriptor file(::open(image.c_str(), O_WRONLY | O_NOFOLLOW | O_CLOEXEC | flags, 0600));
  if (!file.open() || ::ftruncate(file.get(), static_cast<off_t>(size_bytes)) != 0) return system_error("make " + image);
  return success();
}

}  // namespace

Result<LoopDisk> LoopDisk::create(std::string image, std::string place, std::uint64_t size_bytes) {
  LoopDisk disk(std::move(image), std::move(place));
  TRY(disk.format(size_bytes));
  return disk;
}

Result<void> LoopDisk::format(std::uint64_t size_bytes) {
  constexpr std::uint64_t large_bytes = 1 << 30;
  TRY(size_image(image_, O_CREAT | O_EXCL, size_bytes));
  // The image is in memory, so the metadata is kept small and in one place.
  const std::string layout = "lazy_itable_init=1,lazy_journal_init=1,nodiscard,packed_meta_blocks=1,num_backup_sb=0";
  std::vector<std::string> words{"mkfs.ext4", "-q", "-m0", "-O", "sparse_super2,^resize_inode", "-E", layout, image_};
  if (size_bytes >= large_bytes) words.insert(words.end() - 1, "-Jsize=16");
  TRY(run_ext4_tool(std::move(words)));
  TRY(mount());
  ::unlinkat(root_.get(), "lost+found", AT_REMOVEDIR);
  ::fchmod(root_.get(), 0777);
  return ::syncfs(root_.get()) == 0 ? apply_troubles() : system_error("sync " + place_);
}

Result<void> LoopDisk::attach() {
  constexpr int tries_max = 100;
  const FileDescriptor control(::open("/dev/loop-control", O_RDWR | O_CLOEXEC)),
      image(::open(image_.c_str(), O_RDWR | O_NOFOLLOW | O_CLOEXEC));
  if (!control.open() || !image.open()) return system_error("open " + (image.open() ? std::string("/dev/loop-control") : image_));
  loop_config config{};
  config.fd = static_cast<std::uint32_t>(image.get());
  config.info.lo_flags = LO_FLAGS_AUTOCLEAR;
  for (int tries = 0; tries < tries_max; ++tries) {
    const int number = ::ioctl(control.get(), LOOP_CTL_GET_FREE);
    if (number < 0) return system_error("find a loop device");
    device_path_ = "/dev/loop" + std::to_string(number);
    FileDescriptor device(::open(device_path_.c_str(), O_RDWR | O_CLOEXEC));
    if (device.open() && ::ioctl(device.get(), LOOP_CONFIGURE, &config) == 0) {
      device_ = std::move(device);
      return success();
    }
    if (errno != EBUSY && errno != ENXIO) break;  // these two errors mean that another process took the device first
  }
  return system_error("set up " + device_path_);
}

Result<void> LoopDisk::mount() {
  TRY(attach());
  const FileDescriptor place(::open(place_.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)),
      setup(::fsopen("ext4", FSOPEN_CLOEXEC));
  if (!place.open() || !setup.open()) return system_error("mount " + place_);
  // With auto_da_alloc, ext4 would sync on behalf of a program that renames a file and forgets to sync it.
  for (const char* flag : {"noauto_da_alloc", "noinit_itable", "discard"}) ::fsconfig(setup.get(), FSCONFIG_SET_FLAG, flag, nullptr, 0);
  ::fsconfig(setup.get(), FSCONFIG_SET_STRING, "source", device_path_.c_str(), 0);
  if (::fsconfig(setup.get(), FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0) return system_error("open the file system for " + place_);
  const FileDescriptor mounted(::fsmount(setup.get(), FSMOUNT_CLOEXEC, MOUNT_ATTR_NODEV | MOUNT_ATTR_NOSUID));
  FileDescriptor root(::openat(mounted.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  struct stat of_root{}, of_device{};
  if (::fstat(root.get(), &of_root) != 0 || ::fstat(device_.get(), &of_device) != 0) return system_error("mount " + place_);
  if (of_root.st_dev != of_device.st_rdev) return Error(ErrorCode::corrupt, device_path_ + " is no longer the device that skidpad set up");
  if (::move_mount(mounted.get(), "", place.get(), "", MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_EMPTY_PATH) != 0) {
    return system_error("mount " + place_);
  }
  root_ = std::move(root);
  return success();
}

Result<void> LoopDisk::unmount() {
  if (!root_.open()) return success();
  if (::umount2(("/proc/self/fd/" + std::to_string(root_.get())).c_str(), MNT_DETACH) != 0) return system_error("unmount " + place_);
  ballast_.close();
  root_.close();
  device_.close();
  return success();
}

Result<void> LoopDisk::sync() const {
  if (!is_failing_ && ::syncfs(root_.get()) != 0) return system_error("sync " + place_);
  return success();
}

Result<void> LoopDisk::cut_power() {
  if (::ioctl(root_.get(), ext4_shut_down, &ext4_without_flush) != 0) return system_error("cut the power of " + place_);
  // A container may keep the dead file system mounted. Its committed metadata must not reach the image later, beneath the next mount.
  if (::fsync(device_.get()) != 0) return system_error("flush " + device_path_);
  return success();
}

Result<void> LoopDisk::restore_power() {
  TRY(unmount());
  if (std::exchange(waits_to_grow_, false)) {
    TRY(run_ext4_tool({"e2fsck", "-fy", image_}, 1));
    TRY(run_ext4_tool({"resize2fs", image_}));
  }
  TRY(mount());
  return apply_troubles();
}

Result<void> LoopDisk::apply_troubles() {
  if (is_failing_) return cut_power();
  if (!is_full_) return success();
  // A file without a name, which no program can see or delete.
  if (!ballast_.open()) ballast_ = FileDescriptor(::openat(root_.get(), ".", O_TMPFILE | O_WRONLY | O_CLOEXEC, 0));
  if (!ballast_.open()) return errno == ENOSPC ? success() : Result<void>(system_error("fill " + place_));
  ::syncfs(root_.get());  // deleted blocks become free only after a sync
  off_t end = ::lseek(ballast_.get(), 0, SEEK_END);
  for (off_t piece = off_t{1} << 30; piece >= 1024; piece /= 2) {
    while (::fallocate(ballast_.get(), 0, end, piece) == 0) end += piece;
  }
  return success();
}

Result<void> LoopDisk::set_full(bool is_full) {
  is_full_ = is_full;
  if (is_full) return apply_troubles();
  ballast_.close();
  return sync();
}

Result<void> LoopDisk::set_failing(bool is_failing) {
  if (std::exchange(is_failing_, is_failing) == is_failing) return success();
  return is_failing ? apply_troubles() : restore_power();
}

Result<void> LoopDisk::replace() {
  struct stat facts{};
  if (::stat(image_.c_str(), &facts) != 0) return system_error("replace " + image_);
  TRY(remove());
  waits_to_grow_ = false;
  return format(static_cast<std::uint64_t>(facts.st_size));
}

Result<void> LoopDisk::grow(std::uint64_t size_bytes) {
  TRY(size_image(image_, 0, size_bytes));
  waits_to_grow_ = ::ioctl(device_.get(), LOOP_SET_CAPACITY) != 0 || !run_ext4_tool({"resize2fs", device_path_});
  return success();
}

Result<void> LoopDisk::remove() {
  if (root_.open()) (void)cut_power();  // nothing is worth writing any more
  TRY(unmount());
  return remove_tree(image_);
}

}  // namespace skidpad::driver::process
