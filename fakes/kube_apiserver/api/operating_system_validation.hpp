/// @file operating_system_validation.hpp
/// Validates the fields of a pod that apply only to Linux or only to Windows.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Checks the operating system that a pod names, and the fields that do not apply to it.
void check_operating_system(const Json& spec, const std::string& path, FieldErrors& errors);
/// windowsOptions of a security context.
void check_windows_options(const Json& security, const std::string& path, FieldErrors& errors);
/// Either all containers of a pod are HostProcess containers, or none.
void check_host_processes(const Json& spec, const std::string& path, FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
