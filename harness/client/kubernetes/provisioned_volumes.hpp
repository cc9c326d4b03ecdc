/// @file provisioned_volumes.hpp
/// The names that the volume provisioner of a local cluster and its kubelets share.
#pragma once

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::client {

namespace types {
inline const ResourceType csi_drivers{"storage.k8s.io", "v1", "csidrivers", "CSIDriver", Scope::cluster};
inline const ResourceType volume_attachments{"storage.k8s.io", "v1", "volumeattachments", "VolumeAttachment", Scope::cluster};
}  // namespace types

inline constexpr char volume_driver[] = "volumes.skidpad.dev";

/// The name of a PersistentVolume's folder in the shared directory; "" if it is another driver's, or its handle is no plain name.
inline std::string volume_handle(const Json& volume_spec) {
  if (runtime::text_at(volume_spec, {"csi", "driver"}) != volume_driver) return "";
  const std::string handle = runtime::text_at(volume_spec, {"csi", "volumeHandle"});
  return handle.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos ? handle : "";
}

/// As in a Node's status.volumesInUse.
inline std::string unique_volume_name(const std::string& handle) {
  return std::string("kubernetes.io/csi/") + volume_driver + "^" + handle;
}

inline std::string volume_attachment_name(const std::string& handle, const std::string& node) {
  return "csi-" + runtime::to_hex(runtime::sha256(handle + volume_driver + node));
}

}  // namespace skidpad::client
