/// @file addon.hpp
/// What the harness has to know of the health agent. It has no key of its own: the health checker brings its DaemonSet.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::health_agent {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::health_agent
