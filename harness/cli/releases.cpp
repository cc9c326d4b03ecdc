#include "harness/cli/releases.hpp"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "harness/cli/assets.hpp"
#include "harness/cli/checksums.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using cluster::KubernetesRelease;

/// What an upgrade exchanges and no node needs for its own images.
constexpr const char* control_plane_programs[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};

/// "v1.33.12" whatever the folder is called.
std::string release_name(const std::string& folder) { return folder.starts_with('v') ? folder : "v" + folder; }

}  // namespace

bool holds_control_plane(const std::string& directory, const std::string& version) {
  const std::vector<std::string> folders = versions_in(directory);
  return std::any_of(folders.begin(), folders.end(), [&](const std::string& folder) {
    std::error_code error;
    const auto is_there = [&](const char* name) { return fs::exists(fs::path(directory) / folder / name, error); };
    return release_name(folder) == release_name(version) && std::any_of(std::begin(control_plane_programs), std::end(control_plane_programs), is_there);
  });
}

KubernetesRelease read_release(const std::string& option, const std::string& directory, const std::string& version) {
  const std::vector<std::string> folders = versions_in(directory);
  const auto folder = std::find_if(folders.begin(), folders.end(), [&](const std::string& each) { return release_name(each) == release_name(version); });
  if (folder == folders.end()) throw UsageError(option + ": " + version + " is not in " + directory + "; " + directory + " holds " + runtime::joined(folders, ", "));
  KubernetesRelease release;
  release.version = release_name(version);
  for (const char* name : control_plane_programs) {
    cluster::Component& component = release.components[name];
    component.executable = fs::absolute(fs::path(directory) / *folder / name).string();
    component.owner = "--assets";
    component.sha256 = sha256_of_file(component.executable);
    if (const std::string trouble = trouble_with_checksum(component.executable, component.sha256); !trouble.empty()) throw UsageError(option + ": " + trouble);
    component.version = ask_version(option, name, component.executable, version_wait_max).text;
    if (component.version != release.version) throw UsageError(option + ": " + component.executable + " says that it is " + component.version + "; expected " + release.version);
  }
  return release;
}

std::vector<KubernetesRelease> find_releases(const std::string& directory, std::vector<std::string>& notes) {
  std::vector<KubernetesRelease> releases;
  for (const std::string& folder : versions_in(directory)) {
    if (!holds_control_plane(directory, folder)) continue;  // there for another purpose, such as an etcd
    try {
      releases.push_back(read_release("--assets", directory, folder));
    } catch (const UsageError& trouble) {
      notes.push_back(std::string(trouble.what()) + "; " + release_name(folder) + " is not offered for upgrades");
    }
  }
  const auto is_older = [](const KubernetesRelease& one, const KubernetesRelease& other) { return compare(cluster::parse_version(one.version).value(), cluster::parse_version(other.version).value()) < 0; };
  std::sort(releases.begin(), releases.end(), is_older);
  return releases;
}

int list_releases(const std::string& directory) {
  if (directory.empty()) throw UsageError("list releases: needs --assets=DIR with DIR/<version>/kube-apiserver and the like");
  std::vector<std::string> notes;
  const std::vector<KubernetesRelease> releases = find_releases(directory, notes);
  if (releases.empty() && notes.empty()) throw UsageError("--assets: " + directory + " holds no complete release; expected " + runtime::joined(control_plane_programs, ", ") + " in DIR/<version>");
  if (!releases.empty()) std::printf("%-12s %-12s %s\n", "FROM", "TO", "UPGRADE");
  for (const KubernetesRelease& from : releases) {
    for (const KubernetesRelease& to : releases) {
      if (from.version == to.version) continue;
      const std::string refusal = cluster::refusal_between(cluster::parse_version(from.version).value(), cluster::parse_version(to.version).value());
      std::printf("%-12s %-12s %s\n", from.version.c_str(), to.version.c_str(), refusal.empty() ? "allowed" : ("no: " + refusal).c_str());
    }
  }
  if (releases.size() == 1) std::printf("%-12s %-12s there is no other release\n", releases.front().version.c_str(), "-");
  std::fflush(stdout);
  for (const std::string& note : notes) std::fprintf(stderr, "error: %s\n", runtime::printable(note).c_str());
  return notes.empty() ? 0 : 64;
}

}  // namespace skidpad::cli
