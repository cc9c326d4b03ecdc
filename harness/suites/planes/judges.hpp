/// @file judges.hpp
/// The guarantees of the plane mover. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/plane_moves.hpp"
#include "harness/check/waiver.hpp"

namespace skidpad::suites::planes {

using namespace check;
using history::DesiredTopology;
using history::PlanesLook;

namespace guarantee {
extern const GuaranteeType planes_moved_safely, topology_reached;
}

std::vector<Waiver> waivers();

}  // namespace skidpad::suites::planes
