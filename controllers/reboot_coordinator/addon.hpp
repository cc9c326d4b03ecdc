/// @file addon.hpp
/// The reboot coordinator as the harness puts it into a cluster. Part of harness/cluster, not of the program.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::reboot_coordinator {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::reboot_coordinator
