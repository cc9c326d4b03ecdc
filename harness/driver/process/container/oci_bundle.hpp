/// @file oci_bundle.hpp
/// Hands an unpacked image to crun or runc.
/// Promise: the container gets the machine's own /dev, /proc and /sys with their protections, and stays in its cgroup and process
/// namespace, so that pausing the machine or cutting its power reaches it.
#pragma once

#include "harness/driver/process/container/container_user.hpp"

namespace skidpad::driver::process {

/// Where the runtime notes the container's first process, below the bundle.
inline constexpr char oci_pid_file[] = "/runtime.pid";

/// In a mount namespace of its own. @param bundle  an empty directory
/// @return the command that starts the container and then ends
Result<std::vector<std::string>> prepare_oci_bundle(const ContainerLaunch& launch, const ContainerUser& user, const std::string& bundle);

}  // namespace skidpad::driver::process
