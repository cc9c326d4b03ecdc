/// @file daemon_pod.hpp
/// Which pods a drain leaves alone.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::client {

/// Whether a pod would return to its node at once if it were evicted: it is a static pod or belongs to a DaemonSet.
bool comes_back_to_its_node(const Json& pod);

}  // namespace skidpad::client
