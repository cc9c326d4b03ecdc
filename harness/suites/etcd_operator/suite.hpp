/// @file suite.hpp
/// The etcd operator, its backups and its restores.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace etcd_operator {
const Suite& suite();

// The parts of the suite.
std::vector<check::EventFormat> event_formats();
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
const explore::Hints& hints();
/// A human-readable reason; "" if the cluster could have recovered.
std::string why_beyond_repair(const check::JudgedRun& run);
}  // namespace etcd_operator

}  // namespace skidpad::suites
