/// @file judges.hpp
/// The guarantees of upgrades. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/interrupted_upgrade.hpp"
#include "harness/check/waiver.hpp"
#include "harness/suites/upgrades/events.hpp"

namespace skidpad::suites::upgrades {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType releases_in_order, release_status_truthful, upgrades_whole, upgrades_patient, upgrades_careful,
    upgrade_completes, upgrade_taken_back, only_differences_exchanged, api_served_through_upgrades, component_settings_kept, upgrade_pauses,
    upgrade_history_true, pruned_after_success, migrated_once;
}

std::vector<Waiver> waivers();

std::optional<InterruptedUpgrade> interrupted_upgrade_of(const JudgedRun& run);

/// Judges how the operator treats the cluster's own etcd: a part of upgrades_careful.
void judge_own_etcd(const Observed& run, Findings& found);

}  // namespace skidpad::suites::upgrades
