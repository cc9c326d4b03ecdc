/// @file pod_room.hpp
/// What the nodes of a cluster that was there have left for a run's pods, and how little these may ask for to fit.
/// Promise: pure functions of Nodes and Pods. Limits: quotas, affinities and memory are not looked at: a run's pods ask for none.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::cluster {

struct NodeRoom {
  std::int64_t cpu_milli = 0;  ///< that nobody has asked for
  std::int64_t pods = 0;
  friend bool operator==(const NodeRoom&, const NodeRoom&) = default;
};

/// What a pod of a run asks for where there is enough.
inline constexpr std::int64_t pod_cpu_milli = 50;

/// Of each node that takes ordinary pods. @param pods  of all namespaces
std::vector<NodeRoom> room_on_nodes(const std::vector<client::ObjectPointer>& nodes, const std::vector<client::ObjectPointer>& pods);

/// What each of so many pods asks for: at most pod_cpu_milli, and less where they would not fit otherwise, also without the node that has
/// most room.
/// @param rooms  empty = unknown
std::int64_t cpu_for_each(const std::vector<NodeRoom>& rooms, std::int64_t pods);

}  // namespace skidpad::cluster
