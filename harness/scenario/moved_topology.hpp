/// @file moved_topology.hpp
/// The topologies that a scenario's cluster goes through when its faults ask to move the planes.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Unchanged by any other fault, and by a move that would be refused.
Topology topology_after(Topology topology, const Fault& fault);
bool asks_for_move(const Fault& fault);
/// The topology with the most nodes. A blast radius is counted in this one.
Topology largest_topology(const Scenario& it);
/// A generous time for any one move; none without such a fault.
TimeSpan time_to_move(const Scenario& it);
/// Also takes into account the settings of the controller that moves the planes.
std::optional<Problem> find_problem_with_moves(const Scenario& it);

}  // namespace skidpad::scenario
