/// @file etcd_membership.hpp
/// How an operator of etcd adds and removes members, judged from looks at them from outside and from the faults. None of it believes the operator.
#pragma once

#include "harness/check/remediation.hpp"

namespace skidpad::check {

/// E3, E4, E8, E17. fail: two members on one host; one in a zone that had two more than another; a name that came back with another member ID; more than one member that is a
/// learner or has never been healthy; one voter more while another was unhealthy for longer than a look of the operator takes; a
/// voter removed although the healthy ones that stay are no quorum of those that stay, while it led, or for its silence in an outage.
/// not_applicable: nobody watched members; unknown: none ever answered.
ConductResult check_membership_steps(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType etcd_changed_one_by_one;
}

}  // namespace skidpad::check
