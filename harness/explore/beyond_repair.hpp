/// @file beyond_repair.hpp
/// Faults that are each harmless may together destroy something that no controller is allowed to restore. If the cluster then stays broken,
/// that is not a finding.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::explore {

/// If the only failure is that the cluster did not recover, and no controller is to blame, returns a human-readable reason. Otherwise "".
/// The suites' hints define the cases.
std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement);

}  // namespace skidpad::explore
