/// @file container_access.hpp
/// How skidpad gets a shell in a container.
/// Promise: it avoids the API server if there is another way, because a partition cuts the API server off from the node under test.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/container_shell.hpp"
#include "harness/driver/driver.hpp"

namespace skidpad::driver {

/// The container that `kubectl exec` chooses.
std::string default_container(const Json& pod);
/// With its scheme, as in "containerd://4f2a...". not_found if it has never run.
Result<std::string> container_id(const Json& pod, const std::string& container);
/// Whether skidpad's own kubelet assigned this ID. If so, going through the API server is no alternative.
inline bool is_own_container(const std::string& id) { return id.starts_with("skidpad://"); }

using OpeningShell = Task<Result<std::unique_ptr<runtime::StandardStreams>>>;
/// Opens the shell through the pod's kubelet or node. @param id  see container_id()
OpeningShell shell_beside_api(Driver& driver, const client::Kubeconfig& admin, const Json& pod, const std::string& container,
                              const std::string& id);
OpeningShell shell_through_api(Driver& driver, const client::Kubeconfig& admin, const Json& pod, const std::string& container);

/// Opens a shell by the first of the two ways above that works. The shell is ready for commands.
Task<Result<std::unique_ptr<ContainerShell>>> open_container_shell(Driver& driver, client::KubernetesClient& admin,
                                                                   client::ObjectPointer pod, std::string container);

}  // namespace skidpad::driver
