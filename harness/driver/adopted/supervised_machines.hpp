/// @file supervised_machines.hpp
/// Machines of `skidpad up` have no guardian: after a run, their links, power, disks and processes are set to what they should be.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::driver::adopted {

/// Goes on after a failure, and reports the first. @param done  gets what had to be done: "worker-1: switched on"
runtime::Task<runtime::Result<void>> restore_supervised(client::machines::MachineProviderClient& machines, std::vector<std::string>& done);

}  // namespace skidpad::driver::adopted
