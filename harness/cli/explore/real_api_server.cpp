#include "harness/cli/explore/real_api_server.hpp"

#include "harness/cli/asset_folders.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

/// Uses the newest release in the directory. Throws UsageError.
RealApiServer api_server_in(const std::string& directory) {
  std::vector<AssetFolder> folders = asset_folders(directory);
  std::erase_if(folders, [](const AssetFolder& folder) { return !folder.has("kube-apiserver"); });
  if (folders.empty()) {
    throw UsageError("--assets: " + directory + " has no kube-apiserver; expected a folder of Kubernetes binaries, or none");
  }
  RealApiServer server;
  for (const std::string name : {"kube-apiserver", "kube-controller-manager", "etcd"}) {
    if (folders.back().has(name)) server.assets.components.push_back(name + "=" + (folders.back().path / name).string());
  }
  server.assets.release = with_v(folders.back().version);
  server.note = find_assets(server.assets).components.at("kube-apiserver").version;
  return server;
}

std::vector<std::string> usual_api_server_folders() {
  const auto below = [](const char* variable, const char* path) {
    const char* const value = std::getenv(variable);
    return value == nullptr ? "" : value + std::string(path);
  };
  return {below("KUBEBUILDER_ASSETS", ""), "bin/k8s", below("XDG_DATA_HOME", "/kubebuilder-envtest"),
          below("HOME", "/.local/share/kubebuilder-envtest"), std::filesystem::path(find_on_path("kube-apiserver")).parent_path()};
}

}  // namespace

RealApiServer find_real_api_server(const std::string& folder) {
  if (folder == "none") return {.note = "--confirm-on none"};
  std::string note = "none was found; name one with --confirm-on";
  for (const std::string& place : folder.empty() ? usual_api_server_folders() : std::vector{folder}) {
    std::error_code error;
    try {
      if (!folder.empty() || std::filesystem::is_directory(place, error)) return api_server_in(place);
    } catch (const UsageError& refusal) {
      note = refusal.what();
      if (note.starts_with("--")) note.erase(0, note.find(' ') + 1);
      if (!folder.empty()) throw UsageError("--confirm-on: " + note);
    }
  }
  return {.note = note};
}

}  // namespace skidpad::cli
