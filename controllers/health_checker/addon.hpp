/// @file addon.hpp
/// The health checker and its agents as the harness puts them into a cluster. Part of harness/cluster, not of the program.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::health_checker {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::health_checker
