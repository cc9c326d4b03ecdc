/// @file power_command.hpp
/// `skidpad power on|off|status --redfish=URL`: controls a computer's power through its management controller. Runs use it, and users can
/// try it beforehand to see whether it works.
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
