/// @file pivot.hpp
/// Whether a temporary control plane was where it belongs, and left when it could (event kind `pivot`: subject a control-plane node; fields
/// temporary, how many of its static pods lie there; ready, whether the node's own API server is and, while there is a temporary one, also its
/// controller-manager, scheduler and checkpointer; since_last_look_ms, when the temporary one has left; told when something changes).
#pragma once

#include "harness/check/remediation.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

inline constexpr std::string_view pivot_event = "pivot";

/// fail: two nodes had a temporary control plane at once (B2); it left for good though a control-plane node's own servers had not been ready
/// beside it (B5), unless that node had long been off; it waited long for such a node; it never left (B6), or came back though no machine had lost its disk (B7); the Leases of its
/// controller-manager or scheduler had to run out. not_applicable when there was none.
ConductResult check_pivoted_when_ready(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType pivoted_when_ready;
}

}  // namespace skidpad::check
