#include "harness/driver/process/rootless_mounts.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <map>
#include <set>

namespace skidpad::driver::process {
namespace {

namespace fs = std::filesystem;

bool can_be_a_layer(const std::string& path) {
  if (std::error_code error; !fs::is_directory(path, error)) return true;
  return ::access(path.c_str(), X_OK) == 0 &&
         FileDescriptor(::open_tree(AT_FDCWD, path.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC)).open();
}

/// The relative path from `directory` down to `path`; empty if `path` is not below it.
fs::path way_down(const fs::path& directory, const fs::path& path) {
  const fs::path way = path.lexically_relative(directory);
  return way.empty() || way == "." || *way.begin() == ".." ? fs::path() : way;
}

/// Includes the entries that lead to a visible path, because a directory such as /home may allow traversal but not listing.
std::set<fs::path> entry_names(const fs::path& directory, const std::vector<std::string>& visible_paths) {
  std::set<fs::path> names;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    names.insert(entry->path().filename());
  }
  for (const std::string& path : visible_paths) {
    if (const fs::path way = way_down(directory, path); !way.empty()) names.insert(*way.begin());
  }
  return names;
}

}  // namespace

Result<std::vector<MachineMount>> split_at_locked_mounts(const std::vector<MachineMount>& plans, const MachineBoot& boot,
                                                         const std::vector<HostMount>& host) {
  std::map<std::string, MachineMount> waiting;
  for (const MachineMount& plan : plans) waiting.emplace(plan.path, plan);
  std::set<std::string> decided{"/dev", "/proc", "/sys"};
  for (const HostMount& mount : host) decided.insert(mount.path);
  std::vector<MachineMount> split;
  while (!waiting.empty()) {
    MachineMount& plan = split.emplace_back(std::move(waiting.extract(waiting.begin()).mapped()));
    if (plan.kind != MountKind::copy_on_write || can_be_a_layer(plan.source)) continue;
    plan.kind = MountKind::own_directory;
    plan.source = changes_directory(boot, plan.path);
    TRY(make_directories(plan.source));
    for (const fs::path& name : entry_names(plan.path, boot.visible_paths)) {
      const std::string path = plan.path / name;
      if (decided.contains(path)) continue;
      std::error_code error;  // the link is there already after a reboot
      if (fs::is_symlink(path, error)) fs::copy_symlink(path, plan.source / name, error);
      else waiting.emplace(path, MachineMount{MountKind::copy_on_write, path, path});
    }
  }
  return split;
}

void take_over_directories(const std::string& source, const std::string& layer, const std::vector<std::string>& visible_paths) {
  std::set<fs::path> ways = entry_names(source, {});
  for (const std::string& path : visible_paths) ways.insert(way_down(source, path));
  for (const fs::path& way : ways) {
    fs::path lower = source, upper = layer;
    for (const fs::path& step : way) {
      lower /= step;
      upper /= step;
      struct stat facts{};
      if (::lstat(lower.c_str(), &facts) != 0 || !S_ISDIR(facts.st_mode)) break;
      if (::mkdir(upper.c_str(), S_IRWXU) == 0) ::chmod(upper.c_str(), facts.st_mode | S_IRWXU);
    }
  }
}

}  // namespace skidpad::driver::process
