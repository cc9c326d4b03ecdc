/// @file suite.hpp
/// The catalog controller: offers of template versions, and the upgrades that it has the version operator carry out.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::catalog {

const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();

}  // namespace skidpad::suites::catalog
