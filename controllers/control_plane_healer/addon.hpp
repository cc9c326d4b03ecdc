/// @file addon.hpp
/// The control-plane healer as the harness puts it into a cluster. Part of harness/cluster, not of the program.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::controllers::control_plane_healer {

const cluster::Addon& addon();

}  // namespace skidpad::controllers::control_plane_healer
