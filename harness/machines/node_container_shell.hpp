/// @file node_container_shell.hpp
/// The command that starts `/bin/sh` in a container of a node, with the container's user, environment and limits, by crictl or ctr.
#pragma once

#include <string>
#include <vector>

namespace skidpad::machines {

/// @param container_id  as in a pod's status, such as containerd://4f2a
std::vector<std::string> container_shell_command(const std::string& container_id, const std::string& socket);

}  // namespace skidpad::machines
