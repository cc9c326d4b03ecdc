/// @file suite.hpp
/// The etcd operator, its backups and its restores.
#pragma once

namespace skidpad::suites {

struct Suite;

namespace etcd_operator {
const Suite& suite();
}

}  // namespace skidpad::suites
