/// @file pod_spreader.hpp
/// The program pod-spreader: moves pods to nodes that came back or are new, since the scheduler never reconsiders running pods.
/// Promise: one pod at a time, by eviction, so that disruption budgets hold; nothing moves while a pod of the same owner is not Ready.
/// Limits: only pods of ReplicaSets, on nodes that accept any pod. If the scheduler puts a pod back where it was, its ReplicaSet is left
/// alone for a while.
#pragma once

#include <string>
#include <vector>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::pod_spreader {

/// What may be moved, and why.
struct Move {
  std::string owner;      ///< "namespace/ReplicaSet"
  Json pod;
  std::string from;
  std::size_t most = 0;   ///< pods of the owner on that node ...
  std::size_t least = 0;  ///< ... and on the emptiest
  std::size_t owned = 0;  ///< the owner's pods in total
};

/// For each owner whose nodes differ by two pods or more, the pod to evict. Pure; in the order of the owners' names.
std::vector<Move> find_moves(const std::vector<client::ObjectPointer>& nodes, const std::vector<client::ObjectPointer>& pods);

runtime::Task<int> pod_spreader_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::pod_spreader
