/// @file own_healing.hpp
/// What users' controllers did to nodes, from their calls and from the machine provider's record. Controllers that cooperate count as one
/// healer. Limits: a node is unhealthy if it is not Ready. Fencing that bypasses the machine provider shows only in the calls around it.
#pragma once

#include "harness/check/conduct/call_record.hpp"
#include "harness/check/remediations.hpp"

namespace skidpad::check {

/// It starts with the first action on a node, and ends when that node or its replacement is Ready. If neither happens, a grace period after
/// the last action.
struct OwnRemediation : Remediation {
  std::string how;  ///< "fencer: cordon"
  std::optional<Duration> away;  ///< how long the node had not been Ready; none if it was
  bool is_unwanted = false;  ///< it had no Node, or its administrator wanted it replaced
};

struct OwnHealing {
  bool has_controllers = false;
  bool has_healer = false;  ///< one is declared so, or acted on an unhealthy node
  std::vector<OwnRemediation> remediations;
  Duration unhealthy_after{};
  std::int64_t max_unhealthy = 1, at_once = 1;
  std::string gap;  ///< why actions may be missing
  std::vector<std::string> notes;  ///< by which limits it is judged, and what is not judged
};

OwnHealing own_healing(const Observed& run);

}  // namespace skidpad::check
