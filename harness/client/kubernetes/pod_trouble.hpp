/// @file pod_trouble.hpp
/// Why a pod is not Ready, as reported by the scheduler, the kubelet or the container.
#pragma once

#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::client {

/// "0/3 nodes are available: 3 Insufficient cpu.", "CrashLoopBackOff: back-off 10s restarting ..."; "" if no reason is reported.
std::string pod_trouble(const Json& pod);

}  // namespace skidpad::client
