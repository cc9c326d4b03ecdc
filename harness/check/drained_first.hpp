/// @file drained_first.hpp
/// A worker that is well, and is replaced because its owner wants that or because it came back too late, is drained before its machine goes.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: such a worker fell silent, or lost its Node, with pods of the workload that were not evicted, within half of `healer_unhealthy_after`.
/// not_applicable: no worker was replaced that was Ready, and that no fault can have silenced, and none that had been back for 30 s.
ConductResult check_drained_first(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType drained_before_replaced;
}

}  // namespace skidpad::check
