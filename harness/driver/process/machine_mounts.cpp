#include "harness/driver/process/machine_mounts.hpp"

#include <algorithm>
#include <map>

#include "harness/runtime/disk.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::driver::process {
namespace {

bool lies_in(const std::string& path, const std::string& directory) {
  return directory == "/" || path == directory || path.starts_with(directory + "/");
}

/// True for file systems where a write would reach the kernel, and for those that mount something on access.
bool holds_no_files(const HostMount& mount) {
  constexpr std::string_view types[] = {"autofs",   "binfmt_misc", "bpf",  "cgroup", "cgroup2",    "configfs", "debugfs", "devpts",
                                        "devtmpfs", "mqueue",      "nsfs", "proc",   "rpc_pipefs", "sysfs",    "tracefs"};
  return std::ranges::count(types, mount.type) > 0 || lies_in(mount.path, "/proc") || lies_in(mount.path, "/sys") ||
         lies_in(mount.path, "/dev");
}

/// Programs in a CI job need the CI server's whole home, such as /var/lib/jenkins, not only their own folder.
std::string with_its_surroundings(const std::string& path) {
  constexpr std::string_view homes = "/var/lib/";
  return path.starts_with(homes) ? path.substr(0, path.find('/', homes.size())) : path;
}

class MountPlan {
 public:
  void put(MountKind kind, const std::string& path, std::string source) { by_path_[path] = {kind, path, std::move(source)}; }

  /// Whether the innermost mount around the path shows the host's files.
  bool shows_host_at(const std::string& path) const {
    const auto around = std::find_if(by_path_.rbegin(), by_path_.rend(), [&path](const auto& mount) { return lies_in(path, mount.first); });
    return around == by_path_.rend() || around->second.source == around->first;
  }

  std::vector<MachineMount> in_order() const {
    std::vector<MachineMount> mounts;
    mounts.reserve(by_path_.size());
    for (const auto& [path, mount] : by_path_) mounts.push_back(mount);
    return mounts;
  }

 private:
  std::map<std::string, MachineMount> by_path_;
};

}  // namespace

std::vector<MachineMount> plan_mounts(const MachineBoot& boot, const std::vector<HostMount>& host) {
  MountPlan plan;
  plan.put(MountKind::own_directory, "/tmp", boot.directory + "/tmp");
  if (boot.is_confined) {
    plan.put(MountKind::copy_on_write, "/", "/");
    plan.put(MountKind::memory, "/run", "");                                  // hides the sockets of systemd and of container engines
    plan.put(MountKind::memory, runtime::parent_path(boot.directory), "");  // hides other machines' disks
    for (const std::string path : {"/var/lib", "/etc/kubernetes"}) plan.put(MountKind::own_directory, path, boot.directory + "/own" + path);
  }
  std::vector<std::string> visible = boot.visible_paths;
  std::ranges::transform(visible, visible.begin(), with_its_surroundings);
  std::ranges::sort(visible);
  for (const std::string& path : visible) {
    if (!plan.shows_host_at(path) && path != "/tmp") {
      plan.put(boot.is_confined ? MountKind::copy_on_write : MountKind::writable, path, path);
    }
  }
  for (const HostMount& mount : host) {
    const auto holds_it = [&mount](const HostMount& other) {
      return other.source == memory_disks_source && lies_in(mount.path, other.path);
    };
    if (std::ranges::any_of(host, holds_it)) continue;  // an overlay would keep another cluster's memory in use after its end
    if (boot.is_confined && !holds_no_files(mount) && plan.shows_host_at(mount.path)) {
      plan.put(MountKind::copy_on_write, mount.path, mount.path);
    }
  }
  for (const std::string& path : boot.watched_paths) plan.put(MountKind::read_only, path, path);
  plan.put(MountKind::writable, boot.directory, boot.directory);
  if (!boot.shared_directory.empty()) plan.put(MountKind::writable, boot.shared_directory, boot.shared_directory);
  return plan.in_order();
}

std::string changes_directory(const MachineBoot& boot, const std::string& path) {
  return boot.directory + "/changes/" + (path == "/" ? "root" : runtime::to_hex(runtime::sha256(path)).substr(0, 12));
}

}  // namespace skidpad::driver::process
