/// @file own_healing.hpp
/// What users' controllers did to nodes, from their calls and from the machine provider's record. Controllers that cooperate count as one
/// healer. Limits: a node is unhealthy if it is not Ready. Fencing that bypasses the machine provider shows only in the calls around it.
#pragma once

#include "harness/check/conduct/call_record.hpp"
#include "harness/check/remediations.hpp"

namespace skidpad::check {

/// A remediation starts with the first action on a node. It ends when that node or its replacement is Ready, or else a grace period after
/// the last action.
struct OwnRemediation : Remediation {
  std::string how;  ///< "fencer: cordon"
  std::optional<Duration> away;  ///< how long the node had not been Ready; none if it was Ready
  bool is_unwanted = false;  ///< it had no Node, or its administrator wanted it replaced
};

struct OwnHealing {
  bool has_controllers = false;
  bool has_healer = false;  ///< a controller is declared a healer, or acted on an unhealthy node
  std::vector<OwnRemediation> remediations;
  Duration unhealthy_after{};
  std::int64_t max_unhealthy = 1, at_once = 1;
  std::string gap;  ///< why actions may be missing
  std::vector<std::string> notes;  ///< the limits that apply, and what is not judged
};

OwnHealing own_healing(const Observed& run);

}  // namespace skidpad::check
