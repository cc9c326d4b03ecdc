/// @file kind_needs.hpp
/// What kind needs of this host, for `skidpad doctor` and for a run before it creates anything.
/// Promise: only reads.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

struct KindNeed {
  std::string name;
  bool is_met = false;
  std::string detail;
  std::string fix = {};
  bool stops_creation = true;  ///< if it is not met
};

/// Linux counts these limits per user, so all nodes share them. 0: unknown.
struct InotifyLimits {
  std::size_t instances = 0;
  std::size_t watches = 0;
};

std::vector<KindNeed> inotify_needs(InotifyLimits limits, std::size_t node_count);
/// The needs of a new cluster. Stops at the first unmet need without which the others cannot be checked.
std::vector<KindNeed> kind_needs(std::size_t node_count);
/// Throws UsageError, with the fix, if the cluster could not be created.
void require_kind_needs(std::size_t node_count);

/// Why this host cannot reach the addresses of the engine's containers; "" if it can, or if there is no engine.
std::string why_nodes_are_out_of_reach();

}  // namespace skidpad::cli
