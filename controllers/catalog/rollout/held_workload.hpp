/// @file held_workload.hpp
/// Keeps a Deployment or DaemonSet from rolling out at its own pace, which would ignore HealthChecks. Pure.
///
/// A DaemonSet gets the strategy OnDelete. A Deployment gets a minReadySeconds that no pod reaches. Its new pods are then Ready, and serve,
/// but never count as available, so it removes exactly maxUnavailable old pods and starts maxUnavailable + maxSurge new ones.
#pragma once

#include "controllers/catalog/rollout/progress.hpp"
#include "controllers/catalog/rollout/observation.hpp"

namespace skidpad::controllers::catalog {

/// Returns the workload with the part's pod template, and a strategy that allows only this batch.
Json held_workload(Json workload, const Part& part, const Batches& batches, const Batch& batch);
/// Returns the workload with the part's pod template and scale, and with its original strategy restored.
Json released_workload(Json workload, const Part& part);

}  // namespace skidpad::controllers::catalog
