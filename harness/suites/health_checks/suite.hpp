/// @file suite.hpp
/// The health checker and its agents.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::health_checks {

const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
fault::FaultType break_pods();
fault::FaultType false_reports();

}  // namespace skidpad::suites::health_checks
