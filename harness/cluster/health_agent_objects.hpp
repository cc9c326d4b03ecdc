/// @file health_agent_objects.hpp
/// The DaemonSet of the health agents, which the health checker's descriptor brings along.
/// Promise: it runs on every node that can run skidpad's image, whatever its taints, and writes nothing to the node.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::cluster {

std::vector<Json> health_agent_objects(const AddonSite& site);

}  // namespace skidpad::cluster
