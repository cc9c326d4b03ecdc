/// @file beyond_repair.hpp
/// Faults that are each harmless may together destroy what no controller is allowed to bring back. That the cluster stays broken is then no finding.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::explore {

/// Whether all that failed is that the cluster did not come back, and the etcd operator rightly waits for its owner: a member lost its data when
/// another had just been away, that cost the quorum, and no recovery is allowed.
bool is_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement);

}  // namespace skidpad::explore
