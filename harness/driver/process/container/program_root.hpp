/// @file program_root.hpp
/// The file system of a container whose image is a program of this machine. It sees the node's folders, such as /usr, /etc and /home. /tmp,
/// /run, /var/lib, /var/log, /dev/shm and whatever it creates in / or /var are private, and empty at each start.
#pragma once

#include "harness/driver/process/container/container_user.hpp"

namespace skidpad::driver::process {

/// In a mount namespace of its own. @param scratch  an empty directory
Result<void> enter_program_root(const ContainerLaunch& launch, const std::string& scratch);

}  // namespace skidpad::driver::process
