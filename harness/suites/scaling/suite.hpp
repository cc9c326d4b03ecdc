/// @file suite.hpp
/// Scale policies, and the Services in front of workloads that grow and shrink.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::scaling {

const Suite& suite();

// The parts of the suite.
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);

}  // namespace skidpad::suites::scaling
