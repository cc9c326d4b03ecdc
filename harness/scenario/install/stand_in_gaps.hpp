/// @file stand_in_gaps.hpp
/// What would fail on a local cluster only because a pod is a stand-in, and what such a cluster ignores.
/// Promise: each object that is changed, added or left out is named in the result.
#pragma once

#include "harness/history/subject_events.hpp"
#include "harness/scenario/install/webhook_certificates.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Whether all containers of a pod or a workload are stand-ins.
bool runs_only_stand_ins(const Images& images, const Json& workload);

/// Each object must have its namespace.
std::vector<history::Untested> bridge_stand_in_gaps(std::vector<InstallBatch>& batches, const Images& images);

/// Why a step would have no effect on a local cluster; "" if every step has an effect.
std::string why_steps_need_real_cluster(const Scenario& scenario);

}  // namespace skidpad::scenario
