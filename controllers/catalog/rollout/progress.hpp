/// @file progress.hpp
/// How far a cluster is on its way to a version of its template: `status.rollout` of the ClusterTemplate.
#pragma once

#include <optional>
#include <set>

#include "harness/runtime/json.hpp"

namespace skidpad::controllers::catalog {

struct Batch {
  std::size_t number = 0;       ///< within its step; 0: none has begun
  std::set<std::string> nodes;  ///< the nodes whose instances it replaces; empty for a Deployment, which chooses them itself
  std::size_t passed = 0;       ///< new instances that were healthy when it began
  friend bool operator==(const Batch&, const Batch&) = default;
};

struct RolloutProgress {
  std::string goal;  ///< the version
  std::string step;  ///< "planes", "roll kubelet", ...
  Batch batch;
  std::set<std::string> touched;  ///< parts that may have been changed, and that a rollback restores
  Json topology;                  ///< the spec of the ClusterTopology before the upgrade; null if that does not change it
  std::string stall;              ///< what has been reported as overdue in this step
  friend bool operator==(const RolloutProgress&, const RolloutProgress&) = default;
};
RolloutProgress progress_from_json(const Json& json);
Json to_json(const RolloutProgress& progress);

}  // namespace skidpad::controllers::catalog
