/// @file healer_prompt.hpp
/// Whether the healer began to replace a lost worker soon after it could: what held it up before must not hold it up for ever.
/// Limits: judges only where a single worker is away, beside those of which a replacement has failed and whole zones without power, all other faults
/// are over, and the fuse holds nothing back. A healer may wait as long again as a trouble lasted, since it asks less and less often.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// New machines do not come up, or late: that keeps nobody from ordering one.
inline bool delays_machines(const history::FaultInterval& fault) { return fault.kind == "no_new_machines" || fault.kind == "machines_late"; }

/// fail: a worker was left for long that was to be replaced. not_applicable: the healer never acts, or no worker was away for long enough.
ConductResult check_healer_prompt(const history::RunRecord& record);

/// After so many replacements in one place that failed, or did not last.
runtime::Duration healers_wait_after(int failures);

namespace guarantee {
extern const GuaranteeType healer_prompt;
}

}  // namespace skidpad::check
