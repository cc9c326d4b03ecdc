/// @file etcd_whole.hpp
/// Whether an operator of etcd gives its cluster all its members soon, judged from looks at them from outside.
#pragma once

#include "harness/check/remediation.hpp"

namespace skidpad::check {

/// E1, E4, E6, E13. fail: in calm times, with workers enough and while its owner let it be kept, the cluster had fewer healthy voters than
/// wanted for more than a minute beyond the patience with silent members; or members ran for so long, and none ever served.
ConductResult check_whole_in_time(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType etcd_whole_in_time;
}

}  // namespace skidpad::check
