/// @file node_power.hpp
/// The commands that switch and query a node's power, run on this machine: the container engine's, the administrator's, or those for the
/// node's management controller.
/// Promise: no password is part of a command; each is in the file that the inventory names.
#pragma once

#include "harness/machines/inventory.hpp"

namespace skidpad::machines {

/// Empty if the inventory gives no way to switch the node.
/// @param skidpad  this program, which speaks Redfish
std::vector<std::string> power_command(const InventoryNode& node, bool on, const std::string& skidpad);
/// Queries the management controller and changes nothing; empty if there is none to query.
std::vector<std::string> power_question(const InventoryNode& node, const std::string& skidpad);

}  // namespace skidpad::machines
