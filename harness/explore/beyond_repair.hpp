/// @file beyond_repair.hpp
/// Faults that are each harmless may together destroy what no controller is allowed to bring back. That the cluster stays broken is then no finding.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::explore {

/// Where all that failed is that the cluster did not come back, and no controller is to blame: why, for people; otherwise "".
/// - A member of the etcd operator's cluster lost its data when another had just been away, that cost the quorum, and no recovery is allowed.
/// - While the node healer was hindered, more workers were destroyed, or marked to be replaced, than its fuse allows.
/// - All workers of a zone fell silent at once, and none came back.
/// - The node healer used up its tries while there were no new machines.
/// - All its voters lost their data, and there is no backup.
/// - An upgrade was halted while a fault kept a program from running.
std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement);

}  // namespace skidpad::explore
