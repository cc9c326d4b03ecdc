/// @file decision.hpp
/// Which step comes next, and whether the cluster is healthy enough for it (behaviour P3). Pure.
/// Promise: everything new is in service before anything old is removed. The newest machines are removed first, so the oldest control-plane
/// machine always stays.
#pragma once

#include "controllers/plane_mover/sight.hpp"

namespace skidpad::controllers::plane_mover {

/// None if the goal is reached. Call only while no step is open.
std::optional<Step> next_step(const Goal& goal, const Status& status, const Sight& seen);
/// Whether the goal, which may have changed, still asks for the open step.
bool is_still_wanted(const Goal& goal, Status status, Sight seen);
/// The slots as they will be, with etcd members only in the slots that keep them.
std::vector<Seat> with_lasting_members(const Goal& goal, std::vector<Seat> seats);

/// Why the host is not healthy; "" if it is.
std::string trouble_of(const Sight& seen, const Host& host);
/// The same for the whole cluster, apart from one slot.
std::string trouble_beside(const Sight& seen, const std::string& seat);

/// The shortest spec that describes these slots.
Json spec_for(const std::vector<Seat>& seats, bool is_standalone, const Json& etcd_scale_policy);
/// 2 for "worker-2".
std::int64_t number_in(const std::string& seat);

}  // namespace skidpad::controllers::plane_mover
