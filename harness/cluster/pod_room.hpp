/// @file pod_room.hpp
/// The capacity that the nodes of an existing cluster have left for a run's pods, and how small the pods' requests must be to fit.
/// Promise: pure functions of Nodes and Pods.
/// Limits: quotas, affinities and memory are ignored: a run's pods ask for none.
#pragma once

#include <cstdint>
#include <vector>

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::cluster {

struct NodeRoom {
  std::int64_t cpu_milli = 0;  ///< not yet requested by any pod
  std::int64_t pods = 0;
  friend bool operator==(const NodeRoom&, const NodeRoom&) = default;
};

/// The CPU request of a run's pod when there is enough room.
inline constexpr std::int64_t pod_cpu_milli = 50;

/// The room on each node that takes ordinary pods. @param pods  the pods of all namespaces
std::vector<NodeRoom> room_on_nodes(const std::vector<client::ObjectPointer>& nodes, const std::vector<client::ObjectPointer>& pods);

/// The CPU request for each of `pods` pods: pod_cpu_milli, or less if needed for all of them to fit even without the node that has the most
/// room.
/// @param rooms  empty = unknown
std::int64_t cpu_for_each(const std::vector<NodeRoom>& rooms, std::int64_t pods);

}  // namespace skidpad::cluster
