#include "harness/driver/process/cluster_disks.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "harness/client/machines/volume_requests.hpp"
#include "harness/driver/process/memory_disks.hpp"

namespace skidpad::driver::process {
namespace {

constexpr std::uint64_t machine_disk_bytes = 16ULL << 30, volume_bytes_min = 8 << 20, volume_bytes_max = 1ULL << 40;

/// Regular files only, since machines write there.
std::vector<std::filesystem::path> request_files_in(const std::string& folder) {
  std::vector<std::filesystem::path> files;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    std::error_code gone;
    if (std::filesystem::is_regular_file(entry->symlink_status(gone))) files.push_back(entry->path());
  }
  return files;
}

Result<void> try_power_cut(const std::string& folder) {
  TRY(make_directories(folder + "/trial"));
  TRY(LoopDisk disk, LoopDisk::create(folder + "/trial.img", folder + "/trial", volume_bytes_min));
  Result<void> cut = disk.cut_power();
  TRY(disk.remove());
  return cut;
}

}  // namespace

ClusterDisks::ClusterDisks(const std::string& state_directory)
    : images_(disk_images_directory(state_directory)), volumes_directory_(volumes_directory(state_directory)) {}

Result<ClusterDisks> ClusterDisks::open(const std::string& state_directory) {
  ClusterDisks disks(state_directory);
  TRY(make_directories(disks.images_, 0700));
  TRY(try_power_cut(disks.images_));
  // Lets machines that are already running see a new volume.
  if (::mount(nullptr, machines_directory(state_directory).c_str(), nullptr, MS_SHARED, nullptr) != 0) {
    return system_error("share the machines' disks");
  }
  const std::string users = client::machines::volume_users_folder(disks.volumes_directory_);
  TRY(make_directories(users, 0700));
  TRY(make_directories(client::machines::volume_sizes_folder(disks.volumes_directory_), 0700));
  disks.users_folder_ = FileDescriptor(::open(users.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  return disks;
}

Result<void> ClusterDisks::add_machine(const std::string& machine, const std::string& root) {
  TRY(LoopDisk disk, LoopDisk::create(images_ + "/machine-" + machine, root, machine_disk_bytes));
  machines_.emplace(machine, std::move(disk));
  ::chmod(root.c_str(), 0755);
  for (const std::filesystem::path logs : {"var/log", "var/lib/kubelet/log"}) {
    const std::filesystem::path outside = std::filesystem::path(root).parent_path() / logs_beside_disk / logs, link = root / logs;
    TRY(make_directories(outside));
    TRY(make_directories(link.parent_path()));
    if (::symlink(outside.c_str(), link.c_str()) != 0) return system_error("make " + link.string());
  }
  return success();
}

Result<void> ClusterDisks::sync_machine(const std::string& machine) const {
  return machines_.contains(machine) ? machines_.at(machine).sync() : Result<void>(success());
}

Result<void> ClusterDisks::flush(const std::string& machine) {
  TRY(follow_users());
  for (const auto& [handle, volume] : volumes_) {
    if (volume.users.contains(machine)) {
      TRY(volume.disk.sync());
    }
  }
  return sync_machine(machine);
}

Result<void> ClusterDisks::remove_machine(const std::string& machine) {
  auto removed = machines_.extract(machine);
  return removed ? removed.mapped().remove() : Result<void>(success());
}

Result<void> ClusterDisks::cut_power(const std::string& machine) {
  TRY(follow_users());
  if (machines_.contains(machine)) without_power_.push_back(&machines_.at(machine));
  for (auto& [handle, volume] : volumes_) {
    if (volume.users.erase(machine) > 0 && volume.users.empty()) without_power_.push_back(&volume.disk);
  }
  for (LoopDisk* const disk : without_power_) TRY(disk->cut_power());
  for (const auto& [handle, volume] : volumes_) ::unlinkat(users_folder_.get(), std::string(handle).append(".").append(machine).c_str(), 0);
  return success();
}

Result<void> ClusterDisks::restore_power() {
  for (LoopDisk* const disk : std::exchange(without_power_, {})) TRY(disk->restore_power());
  return success();
}

/// Syncs a volume when a node stops using it, as a kubelet's unmount does after the pod has ended.
Result<void> ClusterDisks::follow_users() {
  std::map<std::string, std::set<std::string>> users;
  for (const std::filesystem::path& file : request_files_in(client::machines::volume_users_folder(volumes_directory_))) {
    const std::string name = file.filename();
    users[name.substr(0, name.find('.'))].insert(name.substr(name.find('.') + 1));
  }
  for (auto& [handle, volume] : volumes_) {
    const std::set<std::string> before = std::exchange(volume.users, users[handle]);
    if (!std::ranges::includes(volume.users, before)) {
      TRY(volume.disk.sync());
    }
    if (!volume.users.empty() || !volume.disk.waits_to_grow()) continue;
    TRY(volume.disk.sync());
    TRY(volume.disk.cut_power());
    TRY(volume.disk.restore_power());
  }
  return success();
}

Result<void> ClusterDisks::provide(const std::string& handle, std::uint64_t size_bytes) {
  if (const auto known = volumes_.find(handle); known != volumes_.end()) {
    if (size_bytes <= known->second.size_bytes) return success();
    known->second.size_bytes = size_bytes;
    return known->second.disk.grow(size_bytes);
  }
  const std::string place = volumes_directory_ + "/" + handle, image = images_ + "/volume-" + handle;
  TRY(make_directories(place, 0));
  TRY(remove_tree(image));
  TRY(LoopDisk disk, LoopDisk::create(image, place, size_bytes));
  volumes_.emplace(handle, Volume{std::move(disk), size_bytes});
  return success();
}

Result<void> ClusterDisks::serve_volume_requests() {
  std::set<std::string> wanted;
  for (const std::filesystem::path& file : request_files_in(client::machines::volume_sizes_folder(volumes_directory_))) {
    const std::string handle = file.filename();
    if (handle.find('.') != std::string::npos) continue;  // it is being written
    wanted.insert(handle);
    const auto size = read_text(file);
    if (size) {
      TRY(provide(handle, std::clamp<std::uint64_t>(std::strtoull(size.value().c_str(), nullptr, 10), volume_bytes_min, volume_bytes_max)));
    }
  }
  for (auto volume = volumes_.begin(); volume != volumes_.end();) {
    // A file that is replaced may be missing from a listing.
    const std::string request = client::machines::volume_sizes_folder(volumes_directory_) + "/" + volume->first;
    if (wanted.contains(volume->first) || ::access(request.c_str(), F_OK) == 0) {
      ++volume;
      continue;
    }
    TRY(volume->second.disk.remove());
    ::rmdir((volumes_directory_ + "/" + volume->first).c_str());
    volume = volumes_.erase(volume);
  }
  return follow_users();
}

}  // namespace skidpad::driver::process
