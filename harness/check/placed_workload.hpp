/// @file placed_workload.hpp
/// Where the workload's pods may go, and where they are, as `object` events tell it.
#pragma once

#include <map>
#include <set>

#include "harness/history/record.hpp"

namespace skidpad::check {

struct PlacedWorkload {
  std::map<std::string, runtime::Duration> workers;  ///< since when they take pods
  std::map<std::string, std::string> node_of;        ///< by pod that is Ready
  std::set<std::string> unready;                     ///< the other pods

  void follow(const history::Event& event);
  /// For each Deployment of which one worker has two pods more than another: where, for people.
  std::map<std::string, std::string> uneven() const;
};

}  // namespace skidpad::check
