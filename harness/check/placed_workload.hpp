/// @file placed_workload.hpp
/// Where the workload's pods may go, and where they are. Takes a Deployment from its pods' names.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

/// "Pod/default/web-5d4f9c-x7k2p" -> "default/web"
std::string deployment_of(std::string_view pod_subject);

struct PlacedWorkload {
  std::map<std::string, Duration> workers;     ///< since when they take pods
  std::map<std::string, std::string> node_of;  ///< by pod that is Ready
  std::set<std::string> unready;               ///< the other pods

  void follow(const Seen& event);
  /// For each Deployment of which one worker has two pods more than another: where, for people.
  std::map<std::string, std::string> uneven() const;
};

}  // namespace skidpad::check
