/// @file gentle_drain.hpp
/// Drains a node without hurry.
/// Promise: disruption budgets hold. Without a budget, a ReplicaSet or StatefulSet loses a Ready pod only while all its replicas are Ready.
/// A pod without a controller, which would not come back, is never evicted.
#pragma once

#include "controllers/common/drain.hpp"

namespace skidpad::controllers::plane_mover {

/// Evicts the pods that can be spared now. Returns what to wait for; "" if there were no pods.
runtime::Task<runtime::Result<std::string>> drain_gently(client::KubernetesClient& api, PodList pods);

}  // namespace skidpad::controllers::plane_mover
