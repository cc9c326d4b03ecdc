/// @file scale_decision.hpp
/// How many pods a workload under a ScalePolicy gets next. Pure.
/// Promise (behaviour P4): only the scheduler says whether a host is eligible. Pods of the last step for which it finds no host are removed
/// again, and the policy is locked until something that affects placement changes. Losing a host later never shrinks the workload.
#pragma once

#include "controllers/health_checker/scaling/scale_policy.hpp"

namespace skidpad::controllers::scaling {

using client::ObjectPointer;
using runtime::Duration;

/// The scheduler may hear of a new node later than we do.
inline constexpr Duration lock_after = std::chrono::seconds(5);
/// A lock ends after this time if other pods have ended meanwhile, since they may have made room.
inline constexpr Duration lock_time_max = std::chrono::minutes(5);
inline constexpr char deletion_cost_annotation[] = "controller.kubernetes.io/pod-deletion-cost";

struct ObservedScale {
  ObservedScale() {}
  ScaleRule rule;
  std::optional<Attempt> attempt;
  std::int64_t replicas = 0;
  std::vector<ObjectPointer> pods;  ///< the active ones
  std::int64_t healthy = 0;
  std::int64_t placed = 0;
  std::string unschedulable;  ///< what the scheduler says of a pod without a host; "" if there is none
  std::string placement;
  Duration unschedulable_for{};
  Duration locked_for{};
  bool has_pod_ended = false;  ///< whether any pod in the cluster has ended since the lock
};

struct ScaleDecision {
  ScaleDecision() {}
  ScaleStep step;
  std::optional<Attempt> attempt;
};

/// Changes whenever a node may have become eligible for a pod.
std::string digest_of_hosts(const std::vector<ObjectPointer>& nodes);
/// Does not fill in the durations. A pod is healthy if it is Ready, and its current container is healthy by every HealthCheck that selects
/// it or that it asks for.
/// @param pods, checks  of the policy's namespace
ObservedScale observation_of(const Json& policy, const Json& target, const std::vector<ObjectPointer>& pods,
                             const std::vector<ObjectPointer>& checks, const std::string& hosts);

ScaleDecision decide_scale(const ObservedScale& seen);

/// Newer pods get a lower cost, so that a ReplicaSet removes them first.
std::string deletion_cost_of(const Json& pod);
/// The newest pods beyond that size that do not have their deletion cost yet.
std::vector<ObjectPointer> pods_to_mark(std::vector<ObjectPointer> pods, std::int64_t size);

Json status_for(const Json& policy, const ObservedScale& seen, const ScaleDecision& decision, runtime::WallTime now);
/// The status of a policy that is not acted on.
Json refusing_status(const Json& policy, const std::string& reason, const std::string& message, runtime::WallTime now);

}  // namespace skidpad::controllers::scaling
