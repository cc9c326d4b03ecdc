/// @file suite.hpp
/// The reboot coordinator.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::reboots {

const Suite& suite();

// The parts of the suite.
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
fault::FaultType request_reboot();
fault::FaultType hold_reboot();

}  // namespace skidpad::suites::reboots
