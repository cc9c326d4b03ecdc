/// @file storm.hpp
/// Many troubles of a cluster's own etcd in a short time, so that they overlap in every way: members die, freeze, are cut off and have slow
/// disks. Promise: no member loses its disk, and all of it ends by itself.
#pragma once

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

/// Clients use it directly, and no operator's.
bool has_own_etcd_on_trial(const scenario::Scenario& scenario);

/// Each comes some time after the one before.
/// @param older_etcd  a release of the minor version before, or "": in some storms the owner waits for a recovery, goes back to it, and
/// upgrades again
std::vector<scenario::Fault> draw_storm(const scenario::Scenario& scenario, const std::string& older_etcd, const TimerValue& timer_value,
                                        runtime::Random& random);

}  // namespace skidpad::explore
