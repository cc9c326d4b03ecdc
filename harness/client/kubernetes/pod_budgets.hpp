/// @file pod_budgets.hpp
/// Why a pod cannot be evicted. The message of the API server's answer does not name the budget.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::client {

/// "PodDisruptionBudget shop/db needs 2 healthy pods and has 2", for each that selects the pod; "" if none does, or they cannot be read.
Task<std::string> budgets_of(KubernetesClient& api, ObjectPointer pod);

}  // namespace skidpad::client
