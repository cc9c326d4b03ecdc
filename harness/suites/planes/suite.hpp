/// @file suite.hpp
/// The plane mover.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::planes {

const Suite& suite();

// The parts of the suite.
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
fault::FaultType move_planes();
const explore::Hints& hints();

}  // namespace skidpad::suites::planes
