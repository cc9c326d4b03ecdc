/// @file reboot_coordinator.hpp
/// The program reboot-coordinator: reboots the nodes that ask for it, one at a time (behaviours N8 and N9).
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::reboot_coordinator {

runtime::Task<int> reboot_coordinator_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::reboot_coordinator
