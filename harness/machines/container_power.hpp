/// @file container_power.hpp
/// Commands that power a node that is a container. A cluster does not survive a change of addresses, and engines reassign them at each
/// start. Promise: the node comes back with its addresses, or the command fails. They are pinned where the engine allows it. Elsewhere
/// silent containers, the holders, occupy them and all free addresses below. Holders have the labels skidpad.keeps-address=CONTAINER and
/// the node's io.x-k8s.kind.cluster. Limit: an engine does not reserve the pinned address of a stopped container. Whoever adds a container
/// meanwhile must choose its address.
#pragma once

#include "harness/machines/inventory.hpp"

namespace skidpad::machines {

enum class ContainerStep {
  power_off,
  power_on,  ///< only removes the holders if the container runs or was deleted
  list_holders,  ///< prints one ID a line
  remove_holders,  ///< prints the same
};

/// To be run on this machine. Containers of one network must be powered on one at a time.
std::vector<std::string> container_command(ContainerStep step, const ContainerAccess& access, const std::string& address);

/// From what the step power_off printed. Such a container can start while others do.
bool says_address_is_pinned(std::string_view printed);

}  // namespace skidpad::machines
