/// @file suite.hpp
/// A control plane that hosts itself: bootstrapper and checkpointer.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace self_hosting {
const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
}  // namespace self_hosting

}  // namespace skidpad::suites
