/// @file volume_sources.hpp
/// The checks on where the data of a volume lies: what Pods and PersistentVolumes can both name, and what only one of them can, such as
/// `local`. Source: the validate...VolumeSource functions of v1.32.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

enum class VolumeHolder {
  pod,
  persistent_volume
};

/// @param kind    hostPath, nfs, csi ...; one without rules passes
/// @param path    of what holds the source
/// @param volume  its name
void check_volume_source(const Json& source, std::string_view kind, const std::string& path, VolumeHolder holder, const std::string& volume,
                         FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
