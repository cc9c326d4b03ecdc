/// @file suite.hpp
/// What holds for any cluster.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace core {
const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
}  // namespace core

}  // namespace skidpad::suites
