/// @file version_operator.hpp
/// The program version-operator: takes the cluster from one Kubernetes release to another, and back (behaviours U1 to U11, U13, U20).
/// If the release includes another version of etcd, the cluster's own etcd is upgraded separately afterwards (U15).
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::version_operator {

runtime::Task<int> version_operator_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::version_operator
