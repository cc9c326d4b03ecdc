/// @file suite.hpp
/// The node healer and the pod spreader.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace node_healing {
const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
/// A human-readable reason; "" if the cluster could have recovered.
std::string why_beyond_repair(const check::JudgedRun& run);
}  // namespace node_healing

}  // namespace skidpad::suites
