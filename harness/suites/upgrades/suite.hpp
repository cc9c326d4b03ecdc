/// @file suite.hpp
/// Upgrades of Kubernetes and of its etcd.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace upgrades {
const Suite& suite();

// Its parts.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
/// For people; "" if the cluster could have come back.
std::string why_beyond_repair(const check::JudgedRun& run);
}  // namespace upgrades

}  // namespace skidpad::suites
