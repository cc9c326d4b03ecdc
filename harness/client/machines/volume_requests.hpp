/// @file volume_requests.hpp
/// How the provisioner and the kubelets of a local cluster ask for file systems: by files in the directory that has the volumes.
/// Where these folders do not exist, a volume is a plain directory.
#pragma once

#include <string>

namespace skidpad::client::machines {

/// Has a file for each volume, named by its handle, with its size in bytes. The volume is ready once its directory has any permission.
inline std::string volume_sizes_folder(const std::string& volumes) { return volumes + "/.sizes"; }
/// Has an empty file HANDLE.NODE while a pod of that node holds the volume.
inline std::string volume_users_folder(const std::string& volumes) { return volumes + "/.users"; }

}  // namespace skidpad::client::machines
