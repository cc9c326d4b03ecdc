/// @file etcd_upgrade_order.hpp
/// How an operator of etcd changes the version of its members, judged from looks at them from outside and from the faults.
#pragma once

#include "harness/check/remediation.hpp"

namespace skidpad::check {

/// U15. While members change their version: each was a follower when it last answered, unless all others had the new version by
/// then, at no look did two voters not answer, and none was stopped for a version that leaves one out. not_applicable: no member changed its version.
ConductResult check_upgrade_in_order(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType upgrade_in_order;
}

}  // namespace skidpad::check
