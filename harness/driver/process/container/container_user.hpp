/// @file container_user.hpp
/// The user and the capabilities of a container's processes.
/// Promise: they get no capability that confinement.hpp takes from a machine's programs.
/// Limits: if skidpad runs without root, there is only one user, root.
#pragma once

#include "harness/client/machines/container_launch.hpp"
#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

using client::machines::ContainerLaunch;

struct ContainerUser {
  std::uint32_t id = 0, group = 0;
  std::vector<std::uint32_t> further_groups;
  std::string home = "/";
};

/// Looks the user up in /etc/passwd and /etc/group of the image or, for a program, of the machine.
Result<ContainerUser> find_container_user(const ContainerLaunch& launch);

/// The default capabilities of container runtimes, as far as this machine has them. Maps number to name.
std::map<int, std::string> container_capabilities();

/// Applies to the program that this process executes next. A program of this machine, unlike an image, can still read the files of the user
/// who started skidpad.
Result<void> become_container_user(const ContainerUser& user, const ContainerLaunch& launch);

/// Creates missing subPath folders, and gives the volumes to the pod's fsGroup.
Result<void> prepare_container_volumes(const ContainerLaunch& launch);

}  // namespace skidpad::driver::process
