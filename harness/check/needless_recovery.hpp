/// @file needless_recovery.hpp
/// Whether an operator of etcd begins its cluster again only where it must, judged from looks at the members from outside and from the faults.
#pragma once

#include "harness/check/remediation.hpp"

namespace skidpad::check {

/// E13, E14, E16. A cluster is begun again (another cluster ID, one voter where several were, or a recovery told) only when so many
/// voters had lost their machine or disk to a fault that no quorum could come back, or when a fault asked for a restore.
ConductResult check_no_needless_recovery(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType no_needless_recovery;
}

}  // namespace skidpad::check
