/// @file remediation.hpp
/// The node healer's own conduct: one node at a time, none while the fuse is blown, and each old one cleared away in the right order.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

using runtime::Duration;

struct Remediation {
  std::string node;
  Duration started{};
  std::optional<Duration> ended;
  bool finished = false;            ///< ended well: a replacement joined
  std::size_t nodes_unhealthy = 0;  ///< when it started, the node itself included
  std::size_t nodes_known = 0;
};

/// Remediations in order of their start. A start of a node already being remediated is the same remediation.
std::vector<Remediation> remediations(const std::vector<history::Event>& events);

/// A worker that is only silent may come back: none is replaced before it has been away for `unhealthy_after`, but where a fault took its
/// machine or its Node, or its owner asked for it.
ConductResult check_patience(const history::RunRecord& record, const std::vector<Remediation>& remediations);

/// A worker that is replaced is cordoned before its Node is deleted, so that nothing new is put there, and its pods go with it: left to the
/// garbage collector they would stay for 40 s.
ConductResult check_cleared(const history::RunRecord& record, const std::vector<Remediation>& remediations);

/// What ran on a worker may still write while its machine is there (behaviour N10): where none can be deleted, a worker without power keeps its
/// Node and its pods.
ConductResult check_machine_first(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults);

/// Of several workers that wait to be replaced (behaviour N12) those come first whose owner asked for it, then those without a Node, without a
/// machine, and the rest; of each kind the oldest.
ConductResult check_urgent_first(const history::RunRecord& record, const std::vector<Remediation>& remediations);

/// One that ends when another begins does not overlap it. An unended one lasts to the end.
ConductResult check_remediations_at_once(const std::vector<Remediation>& remediations, std::int64_t at_once_max);

/// Fails when one started with more than max(1, unhealthy_nodes_max) nodes unhealthy (behaviour N2).
ConductResult check_fuse(const std::vector<Remediation>& remediations, std::int64_t unhealthy_nodes_max);

/// Exactly the expected number of nodes was replaced, and the healer's own counter moved by as much, or by one more for a replacement that ended while its leader was in trouble.
ConductResult check_nodes_replaced(const history::RunRecord& record, const std::vector<Remediation>& remediations);

/// "worker-1" of "worker-1-r2".
inline std::string place_of(const std::string& worker) { return worker.substr(0, worker.rfind("-r")); }

namespace guarantee {
extern const GuaranteeType one_remediation_at_a_time, fuse_respected, healer_patient, replaced_nodes_cleared, machine_gone_first, urgent_replaced_first, nodes_replaced_exactly;
}

}  // namespace skidpad::check
