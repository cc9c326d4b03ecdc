/// @file container_processes.hpp
/// Finds the processes of a pod on its node: from the state file of skidpad's own kubelet, and by cgroup under a container runtime.
/// Promise: none belongs to another pod, whatever program it runs.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// The processes of the pod's running containers. None if the pod is gone.
/// @param containers  empty for all
Task<Result<std::vector<client::machines::MachineProcess>>> container_processes(Scene scene, client::ObjectPointer pod,
                                                                                std::vector<std::string> containers);

/// The processes whose parents are not in the list: one for each container.
std::vector<client::machines::MachineProcess> first_processes(const std::vector<client::machines::MachineProcess>& processes);

}  // namespace skidpad::fault
