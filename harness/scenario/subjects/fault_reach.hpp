/// @file fault_reach.hpp
/// Which pods the faults of a run have reached, and which of them are known not to run, whatever their status says.
/// Promise: a pod that was killed or lost its power counts as stopped until its kubelet reports other containers.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// The statuses of a pod's containers and init containers.
std::vector<const Json*> container_statuses(const Json& pod);

class FaultReach {
 public:
  explicit FaultReach(RunContext& run) : run_(run) {}

  /// Whether the event was about a fault.
  bool take(const history::Event& event);

  /// The IDs of the faults that hit the pod or its node, and have not been reverted.
  std::vector<std::string> faults_on(const Json& pod) const;
  /// "frozen by stop_process-1"; "" if no fault keeps it from running.
  std::string why_stopped(const Json& pod) const;
  /// Whether its kubelet cannot update its status.
  bool is_unobserved(const Json& pod) const;
  /// The fault that ended the container with this restart count; "" if none did.
  std::string killer_of(const Json& pod, const std::string& container, std::int64_t restarts) const;
  /// When a fault last began or ended; now, while one with a duration lasts.
  Duration last_disturbance() const;

 private:
  struct Hit {
    std::string id;
    history::Effects effects;
    std::set<std::string> nodes;                        ///< empty if it hits only certain pods
    std::map<std::string, client::ObjectPointer> pods;  ///< by UID, as they were when it began
    std::set<std::string> followed, spared;             ///< workloads whose new pods it hits too; UIDs of the pods that are not new
    bool stops_pods = false, silences = false, is_timed = false, is_over = false;

    bool covers(const Json& pod) const;
  };
  Hit hit_of(const history::Event& injected) const;

  RunContext& run_;
  std::vector<Hit> hits_;
  Duration last_change_{};
};

}  // namespace skidpad::scenario
