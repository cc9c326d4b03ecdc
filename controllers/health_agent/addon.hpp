/// @file addon.hpp
/// What the harness has to know of the health agent. It has no scenario key of its own: its DaemonSet comes with the health checker.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::health_agent {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::health_agent
