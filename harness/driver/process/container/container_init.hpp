/// @file container_init.hpp
/// `skidpad container-init DIRECTORY [COMMAND...]`, which a machine's kubelet starts for a user's container, or for a command in it.
/// Promise: it ends with the exit code of the container's first process, and passes SIGTERM on to it. When either of them ends, however
/// that happens, all processes of the container do. It refuses to run outside a confined machine.
#pragma once

#include <string>
#include <vector>

namespace skidpad::driver::process {

int container_init_main(const std::vector<std::string>& arguments);

}  // namespace skidpad::driver::process
