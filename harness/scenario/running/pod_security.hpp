/// @file pod_security.hpp
/// Gets the workload past an existing cluster's admission, such as the Pod Security level `restricted`.
/// Promise: pods that the cluster admits as they are stay unchanged, so an image that needs root keeps it wherever that is allowed.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::scenario {

/// Asks with dry runs. The result is the Deployment, with a restricted security context if its pods need one.
runtime::Task<Json> admissible_deployment(client::KubernetesClient& api, Json deployment);

}  // namespace skidpad::scenario
