/// @file asset_folders.hpp
/// Finds the releases in the directory of `--assets`, in the layouts that skidpad, setup-envtest and conda make:
///
///     DIR/v1.34.3/kube-apiserver                  skidpad's
///     DIR/k8s/1.34.1-linux-amd64/kube-apiserver   the store of setup-envtest; other platforms are ignored
///     DIR/envs/NAME/bin/kube-apiserver            conda environments
///
/// DIR may also be any folder on the way down. A release whose folder is not named after a version is asked for it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace skidpad::cli {

/// This host's processor, as Go names it.
#ifdef __aarch64__
inline constexpr char host_architecture[] = "arm64";
#else
inline constexpr char host_architecture[] = "amd64";
#endif

/// The programs that an upgrade replaces, and that no node needs for its own images.
inline constexpr const char* control_plane_programs[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};

struct AssetFolder {
  std::string version;         ///< with or without a leading v; etcd's, if the folder has nothing else
  std::filesystem::path path;  ///< absolute; the binaries are directly in it
  bool is_shared = false;      ///< a folder such as conda's bin, which may hold binaries not meant for skidpad

  bool has(const std::string& program) const;
  bool has_control_plane() const;  ///< has any control plane program
  bool is_release(const std::string& wanted) const;
};

/// Oldest first. Throws UsageError if there is none.
std::vector<AssetFolder> asset_folders(const std::string& directory);
/// Throws a UsageError that lists the available releases.
/// @param option  named in the error: "--to"
AssetFolder asset_folder(const std::string& option, const std::string& directory, const std::string& release);
/// "v1.33.4, v1.34.3"
std::string listed_versions(const std::vector<AssetFolder>& folders);
/// "v1.34.3", also for "1.34.3".
std::string with_v(const std::string& version);

}  // namespace skidpad::cli
