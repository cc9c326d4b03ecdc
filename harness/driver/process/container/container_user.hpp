/// @file container_user.hpp
/// Who a container's processes are, and what they may do.
/// Promise: no capability that confinement.hpp takes from a machine's programs. Limits: if skidpad runs without root, there is only one
/// user, root.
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

/// By /etc/passwd and /etc/group of the image, or of the machine for a program.
Result<ContainerUser> find_container_user(const ContainerLaunch& launch);

/// The default of container runtimes, as far as this machine has them: names by number.
std::map<int, std::string> container_capabilities();

/// For the program that this process executes next. One of this machine can still read the files of whoever started skidpad.
Result<void> become_container_user(const ContainerUser& user, const ContainerLaunch& launch);

/// Creates missing subPath folders, and gives the volumes to the pod's fsGroup.
Result<void> prepare_container_volumes(const ContainerLaunch& launch);

}  // namespace skidpad::driver::process
