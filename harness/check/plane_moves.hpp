/// @file plane_moves.hpp
/// Distinguishes the actions of a plane move from those of a healer, so that each is judged by its own rules.
#pragma once

#include "harness/check/observed.hpp"
#include "harness/history/plane_events.hpp"

namespace skidpad::check {

/// Whether the ClusterTopology named this step for the machine's slot at about that time.
bool was_step_of_move(const Observed& run, std::string_view step, const std::string& machine, Interval time);
/// When the ClusterTopology came to rest after at least one step.
std::vector<Duration> ends_of_moves(const Observed& run);
/// The machines that ever had this mark, each with the time from which it had it.
std::map<std::string, Duration> marked_machines(const Observed& run, bool history::PlanesLook::Machine::* mark);
/// Whether the deployment type lets one node be in all these planes. During a move, that may be either type.
bool may_share_planes(const Observed& run, const std::vector<std::string>& planes, Duration time);

}  // namespace skidpad::check
