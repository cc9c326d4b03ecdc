/// @file suite.hpp
/// Upgrades of Kubernetes and of its etcd.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace upgrades {
const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
/// A human-readable reason; "" if the cluster could have recovered.
std::string why_beyond_repair(const check::JudgedRun& run);
}  // namespace upgrades

}  // namespace skidpad::suites
