/// @file rollout.hpp
/// Takes a cluster to a version of its template, step by step: planes, release, components, other services. A rollback goes the other way.
/// Pure. Promise: only what differs is changed; a part is noted as touched before it is changed, and a rollback restores all that were
/// touched.
#pragma once

#include "controllers/catalog/rollout/step.hpp"

namespace skidpad::controllers::catalog {

inline constexpr char rollout_done[] = "done";

struct RolloutDecision {
  RolloutProgress progress;  ///< to be saved before anything of the outcome is written
  Outcome outcome;           ///< contains a failure only during an upgrade
};
RolloutDecision decide_rollout(const RolloutInput& in, RolloutProgress progress);

}  // namespace skidpad::controllers::catalog
