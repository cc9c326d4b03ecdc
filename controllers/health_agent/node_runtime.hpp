/// @file node_runtime.hpp
/// Finds what this node runs for a target, without the API and without the kubelet's help.
/// skidpad's kubelet has a state file for each pod. Under a container runtime, the names in /var/log/containers give a pod's container IDs,
/// and /proc gives the processes in their cgroups, so the agent needs no access to the runtime's socket.
#pragma once

#include "controllers/health_agent/settings.hpp"

namespace skidpad::controllers::health_agent {

struct RunningInstance {
  std::string instance;  ///< as in a pod's status
  std::vector<runtime::ProcessId> processes;  ///< none if nothing runs
};

/// An error means that the state is unknown, not that nothing runs.
Result<RunningInstance> find_running(Runtime& runtime, const Settings& settings, const std::string& namespace_name,
                                     const AssignedTarget& target);

/// Uses SIGKILL, since a hung process handles no other signal. Waits up to two seconds for the processes to exit.
Task<Result<void>> end_processes(Runtime& runtime, std::vector<runtime::ProcessId> processes);

}  // namespace skidpad::controllers::health_agent
