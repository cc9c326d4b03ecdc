#include "harness/cli/asset_folders.hpp"

#include <algorithm>
#include <optional>

#include "harness/cli/assets.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

std::string without_host_platform(const std::string& name) {
  const std::string platform = std::string("-linux-") + host_architecture;
  return name.ends_with(platform) ? name.substr(0, name.size() - platform.size()) : name;
}

bool names_a_platform(const std::string& name) {
  return std::ranges::any_of(std::array{"-linux-", "-darwin-", "-windows-"},
                             [&](const char* system) { return name.find(system) != std::string::npos; });
}

bool is_conda_environment(const fs::path& folder) {
  std::error_code error;
  return fs::is_directory(folder / "conda-meta", error);
}

/// "" if the folder has neither a control plane nor etcd.
std::string version_of_binaries(const AssetFolder& folder) {
  for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"}) {
    if (!folder.has(name)) continue;
    const std::string path = folder.path / name;
    if (const std::string trouble = trouble_with_checksum(path, sha256_of_file(path)); !trouble.empty()) {
      throw UsageError("--assets: " + trouble);
    }
    return ask_version("--assets", name, path, version_wait_max).text;
  }
  return "";
}

std::optional<AssetFolder> as_asset_folder(const fs::path& place) {
  const std::string name = without_host_platform(place.filename());
  const bool is_named = runtime::parse_version(name).has_value();
  if (is_named && names_a_platform(name)) return std::nullopt;
  std::error_code error;
  const auto is_at_top = [&](const std::string& program) { return fs::exists(place / program, error); };
  const bool uses_bin = fs::is_directory(place / "bin", error) && std::ranges::none_of(cluster::swappable_components(), is_at_top);
  AssetFolder folder{name, uses_bin ? place / "bin" : place, uses_bin || !is_named};
  if (!is_named) folder.version = version_of_binaries(folder);
  if (folder.version.empty()) return std::nullopt;
  return folder;
}

std::vector<AssetFolder> asset_folders_below(const fs::path& parent) {
  std::vector<AssetFolder> folders;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(parent, error)) {
    const bool may_be_release =
        entry.is_directory(error) && (runtime::parse_version(entry.path().filename().string()) || is_conda_environment(entry));
    if (auto folder = may_be_release ? as_asset_folder(entry) : std::nullopt) folders.push_back(std::move(*folder));
  }
  std::ranges::sort(folders, [](const AssetFolder& one, const AssetFolder& other) {
    const auto order = compare(runtime::parse_version(one.version).value(), runtime::parse_version(other.version).value());
    return order == 0 ? one.path < other.path : order < 0;
  });
  return folders;
}

}  // namespace

bool AssetFolder::has(const std::string& program) const {
  std::error_code error;
  return fs::exists(path / program, error);
}

bool AssetFolder::has_control_plane() const {
  return std::ranges::any_of(control_plane_programs, [this](const char* program) { return has(program); });
}

bool AssetFolder::is_release(const std::string& wanted) const { return with_v(version) == with_v(without_host_platform(wanted)); }

std::vector<AssetFolder> asset_folders(const std::string& directory) {
  constexpr char expected[] = "; expected DIR/<version>/kube-apiserver and the like, a folder of setup-envtest, or a conda environment";
  std::error_code error;
  if (!fs::is_directory(directory, error)) throw UsageError("--assets: " + directory + " is not a directory" + expected);
  const fs::path root = (fs::absolute(directory) / "").parent_path();  // without a final slash
  if (auto folders = asset_folders_below(root); !folders.empty()) return folders;
  if (auto folder = as_asset_folder(root)) return {*folder};
  for (const char* store : {"k8s", "envs"}) {
    if (auto folders = asset_folders_below(root / store); !folders.empty()) return folders;
  }
  throw UsageError("--assets: " + directory + " holds no version for linux-" + host_architecture +
                   (is_conda_environment(root) ? "; fix: install the package kubernetes-server there" : expected));
}

AssetFolder asset_folder(const std::string& option, const std::string& directory, const std::string& release) {
  const std::vector<AssetFolder> folders = asset_folders(directory);
  const auto found = std::ranges::find_if(folders, [&](const AssetFolder& folder) { return folder.is_release(release); });
  if (found == folders.end()) {
    throw UsageError(option + ": " + release + " is not in " + directory + "; " + directory + " holds " + listed_versions(folders));
  }
  return *found;
}

std::string listed_versions(const std::vector<AssetFolder>& folders) {
  std::string text;
  for (const AssetFolder& folder : folders) text += (text.empty() ? "" : ", ") + folder.version;
  return text;
}

std::string with_v(const std::string& version) { return version.starts_with('v') ? version : "v" + version; }

}  // namespace skidpad::cli
