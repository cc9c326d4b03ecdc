/// @file pod_shell.hpp
/// `/bin/sh` in a container, as `kubectl exec -i` starts it. Its input ends when the streams are destroyed.
/// If it cannot be started, its error output says why.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/interactive.hpp"

namespace skidpad::client {

enum class ExecServer {
  api_server,
  kubelet
};

/// @param config  must point to the kind of server that `server` names
Task<Result<std::unique_ptr<runtime::StandardStreams>>> open_pod_shell(Runtime& runtime, Kubeconfig config, ExecServer server,
                                                                       NamespacedName pod, std::string container);

}  // namespace skidpad::client
