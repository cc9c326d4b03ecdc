/// @file container_power.hpp
/// Commands that power a container node off and on. A cluster does not survive a change of addresses, and container engines reassign them
/// at each start.
/// Promise: the node comes back with its addresses, or the command fails. The addresses are pinned if the engine allows it. Otherwise idle
/// placeholder containers, the holders, occupy them and all lower free addresses. Holders have the labels skidpad.keeps-address=CONTAINER
/// and the node's io.x-k8s.kind.cluster.
/// Limits: an engine does not reserve the pinned address of a stopped container. Anybody who adds a container meanwhile must choose its
/// address explicitly.
#pragma once

#include "harness/machines/inventory.hpp"

namespace skidpad::machines {

enum class ContainerStep {
  power_off,
  power_on,  ///< only removes the holders if the container runs or was deleted
  list_holders,  ///< prints one ID per line
  remove_holders,  ///< prints the same
};

/// To be run on this machine. Containers of one network must be powered on one at a time.
std::vector<std::string> container_command(ContainerStep step, const ContainerAccess& access, const std::string& address);

/// Checks the output of the step power_off. A container with a pinned address can start at the same time as others.
bool says_address_is_pinned(std::string_view printed);

}  // namespace skidpad::machines
