/// @file placed_workload.hpp
/// Where the workload's pods may be scheduled, and where they are. Derives a pod's Deployment from the pod's name.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

/// "Pod/default/web-5d4f9c-x7k2p" -> "default/web"
std::string deployment_of(std::string_view pod_subject);

struct PlacedWorkload {
  std::map<std::string, Duration> workers;     ///< since when each accepts pods
  std::map<std::string, std::string> node_of;  ///< the node of each Ready pod
  std::set<std::string> unready;               ///< the other pods

  void follow(const Seen& event);
  /// A description for each Deployment that has at least two more pods on one worker than on another.
  std::map<std::string, std::string> uneven() const;
};

}  // namespace skidpad::check
