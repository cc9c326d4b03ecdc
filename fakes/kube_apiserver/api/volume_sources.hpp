/// @file volume_sources.hpp
/// Validates volume sources: those that both Pods and PersistentVolumes can use, and those that only one of them can, such as `local`.
/// Source: the validate...VolumeSource functions of v1.32.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

enum class VolumeHolder {
  pod,
  persistent_volume
};

/// @param kind  hostPath, nfs, csi ...; a kind without rules passes
/// @param path  of the field that holds the source
/// @param volume  the volume's name
void check_volume_source(const Json& source, std::string_view kind, const std::string& path, VolumeHolder holder, const std::string& volume,
                         FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
