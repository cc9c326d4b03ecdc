/// @file plan_follower.hpp
/// Keeps a run's plan up to date while the planes move, and with it the steady state, the targets of faults and the addresses of clients.
/// Promise: a machine or member leaves the plan only if the mover has announced that. One that is merely lost still counts as missing.
#pragma once

#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/history/plane_events.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::planes {

void redirect_aliases(scenario::RunContext& run);
/// Whether the plan has changed. @param seats  of the ClusterTopology's status
bool follow_plan(scenario::RunContext& run, const history::PlanesLook& look, const std::vector<client::TopologySlot>& slots);
/// Updates what is installed on a machine of the planes after a fault has wiped its disk.
runtime::Task<void> renew_installs(scenario::RunContext& run, std::vector<client::TopologySlot> slots);

}  // namespace skidpad::suites::planes
