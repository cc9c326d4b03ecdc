/// @file killed_runs.hpp
/// What runs leave in a cluster's API when they are killed: a namespace each, with the name of the process that made it and the undos of
/// its changes to other objects (harness/cluster/object_undo.hpp). Promise: reads, and removes only what it is told to.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::driver::adopted {

using runtime::Result;
using runtime::Task;

struct RunNamespace {
  enum class Run {
    over,
    goes_on,
    elsewhere  ///< on another machine: nobody here knows
  };
  std::string name;
  std::string owner;  ///< "HOST/PID"
  Run run = Run::over;
};

/// @param owner  "HOST/PID"; this process itself begins only after its earlier run is over
RunNamespace::Run state_of_run(const std::string& owner, const std::string& this_host);
Task<Result<std::vector<RunNamespace>>> namespaces_of_runs(client::KubernetesClient& api);
/// Takes the run's changes to other objects back, and then waits until it is gone, with its pods. It stays for as long as an undo fails.
/// @param undone  gets what was taken back: "cordon of Node worker-1"
Task<Result<void>> remove_run_namespace(client::KubernetesClient& api, std::string name, std::vector<std::string>& undone);

}  // namespace skidpad::driver::adopted
