/// @file worker_absences.hpp
/// Which workers are away, and since when, as the events of their Nodes tell.
#pragma once

#include <map>
#include <set>

#include "harness/history/record.hpp"

namespace skidpad::check {

struct WorkerAbsences {
  std::map<std::string, runtime::Duration> since;
  std::map<std::string, std::set<std::string>> zones;  ///< with their workers
  std::set<std::string> to_replace;                    ///< by their owner's wish
  runtime::Duration changed{};                         ///< for the last time

  /// @param event  of a worker's Node
  void follow(const history::Event& event);
  /// Those that count against a healer's fuse: away, or to be replaced.
  std::size_t unhealthy_count() const;
  /// Workers that went one by one are no outage of their zone.
  std::set<std::string> in_dark_zones(runtime::Duration at_once) const;
};

}  // namespace skidpad::check
