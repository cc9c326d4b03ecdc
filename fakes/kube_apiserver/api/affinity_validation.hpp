/// @file affinity_validation.hpp
/// Validates the node affinity of pods and volumes, and the affinity between pods.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

/// @param path  that of the selector
void check_node_selector(const Json& selector, const std::string& path, FieldErrors& errors);
/// @param spec_path  that of the pod's spec
void check_affinity(const Json& spec, const std::string& spec_path, FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
