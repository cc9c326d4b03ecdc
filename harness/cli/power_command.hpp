/// @file power_command.hpp
/// `skidpad power on|off|status --redfish=URL`: a computer's power through its management controller. Runs use it, and so does whoever
/// wants to know beforehand whether it works.
#pragma once

#include <string>

#include "harness/client/redfish.hpp"

namespace skidpad::cli {

struct PowerCommand {
  std::string verb;
  client::RedfishAccess access;
};

int switch_power(const PowerCommand& command);

}  // namespace skidpad::cli
