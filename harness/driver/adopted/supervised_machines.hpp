/// @file supervised_machines.hpp
/// Machines of `skidpad up` have no guardian, so their links, power, disks and processes are reset to a healthy state after a run.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::driver::adopted {

/// Continues after a failure, and reports the first one. @param done  gets the actions taken: "worker-1: switched on"
runtime::Task<runtime::Result<void>> restore_supervised(client::machines::MachineProviderClient& machines, std::vector<std::string>& done);

}  // namespace skidpad::driver::adopted
