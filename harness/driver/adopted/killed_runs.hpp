/// @file killed_runs.hpp
/// What killed runs leave in a cluster's API: one namespace each, which records the process that created it and the undos of its changes to
/// other objects (harness/cluster/object_undo.hpp).
/// Promise: removes only what the caller asks for, and otherwise only reads.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::driver::adopted {

using runtime::Result;
using runtime::Task;

struct RunNamespace {
  enum class Run {
    over,
    goes_on,
    elsewhere  ///< started on another machine, so its state is unknown
  };
  std::string name;
  std::string owner;  ///< "HOST/PID"
  Run run = Run::over;
};

/// @param owner  "HOST/PID". If that is this process, the run is over: a process begins a run only after its previous one has ended.
RunNamespace::Run state_of_run(const std::string& owner, const std::string& this_host);
Task<Result<std::vector<RunNamespace>>> namespaces_of_runs(client::KubernetesClient& api);
/// Undoes the run's changes to other objects, then waits until the namespace and its pods are gone. The namespace stays as long as an undo
/// fails.
/// @param undone  gets what was undone: "cordon of Node worker-1"
Task<Result<void>> remove_run_namespace(client::KubernetesClient& api, std::string name, std::vector<std::string>& undone);

}  // namespace skidpad::driver::adopted
