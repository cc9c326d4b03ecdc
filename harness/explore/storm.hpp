/// @file storm.hpp
/// Many faults of a cluster's own etcd in a short time, so that they overlap in every way: members die, freeze, are cut off and have slow
/// disks.
/// Promise: no member loses its disk, and every fault ends by itself.
#pragma once

#include "harness/explore/side_faults.hpp"

namespace skidpad::explore {

/// Whether clients use the cluster's own etcd directly, rather than one that an operator manages.
bool has_own_etcd_on_trial(const scenario::Scenario& scenario);

/// Each fault comes some time after the previous one.
/// @param older_etcd  a release of the previous minor version, or "". In some storms the administrator waits for a recovery, downgrades to
/// this release, and upgrades again.
std::vector<scenario::Fault> draw_storm(const scenario::Scenario& scenario, const std::string& older_etcd, const TimerValue& timer_value,
                                        runtime::Random& random);

}  // namespace skidpad::explore
