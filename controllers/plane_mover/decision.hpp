/// @file decision.hpp
/// Which step comes next, and whether the cluster is healthy enough for it (behaviour P3). Pure.
/// Promise: everything new is in service before anything old is removed. The newest machines are removed first, so the oldest control-plane
/// machine always stays.
#pragma once

#include "controllers/plane_mover/observation.hpp"

namespace skidpad::controllers::plane_mover {

/// None if the goal is reached. Call only while no step is open.
std::optional<Step> next_step(const Goal& goal, const Status& status, const Observation& seen);
/// Whether the goal, which may have changed, still asks for the open step.
bool is_still_wanted(const Goal& goal, Status status, Observation seen);
/// The slots as they will be, with etcd members only in the slots that keep them.
std::vector<Slot> with_lasting_members(const Goal& goal, std::vector<Slot> slots);

/// Why the host is not healthy; "" if it is.
std::string trouble_of(const Observation& seen, const Host& host);
/// The same for the whole cluster, apart from one slot.
std::string trouble_beside(const Observation& seen, const std::string& slot);

/// The shortest spec that describes these slots.
Json spec_for(const std::vector<Slot>& slots, bool is_standalone, const Json& etcd_scale_policy);
/// 2 for "worker-2".
std::int64_t number_in(const std::string& slot);

}  // namespace skidpad::controllers::plane_mover
