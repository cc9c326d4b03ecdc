/// @file held_workload.hpp
/// How a Deployment or DaemonSet is kept from rolling out at its own pace, which knows no HealthCheck. Pure.
///
/// A DaemonSet gets the strategy OnDelete. A Deployment gets a minReadySeconds that no pod reaches. Its new pods are then Ready, and serve,
/// but never count as available, so it removes exactly maxUnavailable old pods and starts maxUnavailable + maxSurge new ones.
#pragma once

#include "controllers/catalog/rollout/progress.hpp"
#include "controllers/catalog/rollout/sight.hpp"

namespace skidpad::controllers::catalog {

/// With the part's pod template, and room for this batch and no more.
Json held_workload(Json workload, const Part& part, const Batches& batches, const Batch& batch);
/// With the part's pod template and scale, and its own strategy again.
Json released_workload(Json workload, const Part& part);

}  // namespace skidpad::controllers::catalog
