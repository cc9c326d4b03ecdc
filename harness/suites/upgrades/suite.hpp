/// @file suite.hpp
/// Upgrades of Kubernetes and of its etcd.
#pragma once

namespace skidpad::suites {

struct Suite;

namespace upgrades {
const Suite& suite();
}

}  // namespace skidpad::suites
