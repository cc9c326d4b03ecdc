/// @file beyond_repair.hpp
/// Faults that are each harmless may together destroy what no controller is allowed to bring back. That the cluster stays broken is then no
/// finding.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::explore {

/// Where all that failed is that the cluster did not come back, and no controller is to blame: why, for people; otherwise "". The suites'
/// hints know the cases.
std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement);

}  // namespace skidpad::explore
