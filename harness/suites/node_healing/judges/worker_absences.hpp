/// @file worker_absences.hpp
/// Which workers are unavailable, and since when, according to the events of their Nodes.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::suites::node_healing {

struct WorkerAbsences {
  std::map<std::string, runtime::Duration> since;
  std::map<std::string, std::set<std::string>> zones;  ///< the workers of each zone
  std::set<std::string> to_replace;                    ///< on the administrator's request
  runtime::Duration changed{};                         ///< the time of the last change

  void follow(const history::ObjectSeen& worker) {
    const std::string node = worker.name();
    const bool is_retired = worker.is_deleted() && worker.wish == "leave_alone";
    const bool changes = !is_retired && !worker.is_healthy() ? since.try_emplace(node, worker.time).second : since.erase(node) > 0;
    const bool was_to_replace = to_replace.erase(node) > 0;
    if (!worker.is_deleted() && worker.wish == "replace") to_replace.insert(node);
    if (changes || was_to_replace || !worker.wish.empty()) changed = worker.time;
    if (worker.is_deleted()) zones[worker.zone].erase(node);
    else if (!worker.zone.empty()) zones[worker.zone].insert(node);
  }

  /// How many workers count against a healer's fuse: those that are unavailable, or to be replaced.
  std::size_t unhealthy_count() const {
    return since.size() +
           static_cast<std::size_t>(std::ranges::count_if(to_replace, [this](const std::string& node) { return !since.contains(node); }));
  }

  /// The workers of zones that went down at once. Workers that failed one by one are no outage of their zone.
  std::set<std::string> in_dark_zones(runtime::Duration at_once) const {
    std::set<std::string> dark;
    for (const auto& [zone, workers] : zones) {
      std::multiset<runtime::Duration> times;
      for (const std::string& worker : workers) {
        if (since.contains(worker)) times.insert(since.at(worker));
      }
      if (workers.size() > 1 && times.size() == workers.size() && *times.rbegin() - *times.begin() <= at_once) {
        dark.insert(workers.begin(), workers.end());
      }
    }
    return dark;
  }
};

}  // namespace skidpad::suites::node_healing
