/// @file addon.hpp
/// The plane mover as the harness puts it into a cluster. Part of harness/cluster, not of the program.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::plane_mover {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::plane_mover
