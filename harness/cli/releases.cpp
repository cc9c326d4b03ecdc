#include "harness/cli/releases.hpp"

#include <algorithm>
#include <cstdio>

#include "harness/cli/asset_folders.hpp"
#include "harness/cli/assets.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/cli/list_json.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

using cluster::KubernetesRelease;

KubernetesRelease release_of_folder(const std::string& option, const AssetFolder& folder) {
  KubernetesRelease release;
  release.version = with_v(folder.version);
  for (const char* name : control_plane_programs) {
    cluster::Component& component = release.components[name];
    component.executable = folder.path / name;
    component.owner = "--assets";
    component.sha256 = sha256_of_file(component.executable);
    if (const std::string trouble = trouble_with_checksum(component.executable, component.sha256); !trouble.empty()) {
      throw UsageError(option + ": " + trouble);
    }
    component.version = ask_version(option, name, component.executable, version_wait_max).text;
    if (component.version != release.version) {
      throw UsageError(option + ": " + component.executable + " says that it is " + component.version + "; expected " + release.version);
    }
  }
  return release;
}

}  // namespace

bool holds_control_plane(const std::string& directory, const std::string& version) {
  return std::ranges::any_of(asset_folders(directory),
                             [&](const AssetFolder& folder) { return folder.is_release(version) && folder.has_control_plane(); });
}

KubernetesRelease read_release(const std::string& option, const std::string& directory, const std::string& version) {
  return release_of_folder(option, asset_folder(option, directory, version));
}

std::vector<KubernetesRelease> find_releases(const std::string& directory, std::vector<std::string>& notes) {
  std::vector<KubernetesRelease> releases;
  for (const AssetFolder& folder : asset_folders(directory)) {
    if (!folder.has_control_plane()) continue;  // the folder has another purpose, such as etcd
    if (!releases.empty() && folder.is_release(releases.back().version)) continue;
    try {
      releases.push_back(release_of_folder("--assets", folder));
    } catch (const UsageError& trouble) {
      notes.push_back(std::string(trouble.what()) + "; " + with_v(folder.version) + " is not offered for upgrades");
    }
  }
  return releases;
}

namespace {

std::string refusal_of_upgrade(const KubernetesRelease& from, const KubernetesRelease& to) {
  return cluster::refusal_between(cluster::parse_version(from.version).value(), cluster::parse_version(to.version).value());
}

void print_upgrades(const std::vector<KubernetesRelease>& releases) {
  if (!releases.empty()) std::printf("%-12s %-12s %s\n", "FROM", "TO", "UPGRADE");
  for (const KubernetesRelease& from : releases) {
    for (const KubernetesRelease& to : releases) {
      if (from.version == to.version) continue;
      const std::string refusal = refusal_of_upgrade(from, to);
      std::printf("%-12s %-12s %s\n", from.version.c_str(), to.version.c_str(), refusal.empty() ? "allowed" : ("no: " + refusal).c_str());
    }
  }
  if (releases.size() == 1) std::printf("%-12s %-12s there is no other release\n", releases.front().version.c_str(), "-");
  std::fflush(stdout);
}

Json releases_as_json(const std::vector<KubernetesRelease>& releases) {
  Json list = Json::array();
  for (const KubernetesRelease& from : releases) {
    std::vector<std::string> allowed;
    for (const KubernetesRelease& to : releases) {
      if (from.version != to.version && refusal_of_upgrade(from, to).empty()) allowed.push_back(to.version);
    }
    list.push_back({{"name", from.version}, {"upgrades_to", allowed}});
  }
  return list;
}

}  // namespace

int list_releases(const std::string& directory, bool as_json) {
  if (directory.empty()) throw UsageError("list releases: needs --assets=DIR with DIR/<version>/kube-apiserver and the like");
  std::vector<std::string> notes;
  const std::vector<KubernetesRelease> releases = find_releases(directory, notes);
  if (releases.empty() && notes.empty()) {
    throw UsageError("--assets: " + directory + " holds no complete release; expected " + runtime::joined(control_plane_programs, ", ") +
                     " in DIR/<version>");
  }
  int code = 0;
  if (as_json) code = print_json(releases_as_json(releases));
  else print_upgrades(releases);
  for (const std::string& note : notes) std::fprintf(stderr, "error: %s\n", runtime::printable(note).c_str());
  return notes.empty() ? code : 64;
}

}  // namespace skidpad::cli
