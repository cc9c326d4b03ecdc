/// @file gentle_drain.hpp
/// Moves pods off a node that is in no hurry.
/// Promise: disruption budgets hold, and without one a ReplicaSet or StatefulSet gives up a Ready pod only while all its replicas are
/// Ready. A pod without a controller, which would not come back, is never evicted.
#pragma once

#include "controllers/common/drain.hpp"

namespace skidpad::controllers::plane_mover {

/// Evicts those that can go now. What there is to wait for; "" if there were no pods.
runtime::Task<runtime::Result<std::string>> drain_gently(client::KubernetesClient& api, PodList pods);

}  // namespace skidpad::controllers::plane_mover
