/// @file pod_confinement.hpp
/// AppArmor and seccomp profiles of containers. Older kubelets read them from annotations, so the annotations and the fields must agree.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

/// For a new pod: a profile that is only in the annotation or only in the field is copied to the other.
/// @return warnings for the client
std::vector<std::string> settle_armor(Json& pod);
/// Validates the annotations alone; `path` is that of the annotations.
void check_confinement_annotations(const Json& pod, const std::string& path, FieldErrors& errors);
/// Checks that the annotations match the fields; `path` is that of the spec.
void check_confinement_fields(const Json& pod, const std::string& path, FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
