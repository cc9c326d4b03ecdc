/// @file suite.hpp
/// The etcd operator, its backups and its restores.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites {

struct Suite;

namespace etcd_operator {
const Suite& suite();

// Its parts.
std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run);
}

}  // namespace skidpad::suites
