// When a repair may keep less than a surviving member had.
#include "harness/history/etcd_events.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_quorum_repairs {
namespace {

void write_lossy_repair(Timeline& run, const Spot& spot) {
  run.add(spot.at, "cluster", control_plane_healing::QuorumRepairBegan{.machines = {spot.where}, .revisions = {{spot.where, 90}}});
  run.add(spot.at, "cluster", history::EtcdRecovery{.store = "api", .from_backup = true, .restored_revision = 50, .raised_to = 100});
}
const Offence lossy_repair{&control_plane_healing::guarantee::quorum_repair_keeps_newest, "behind_survivor", write_lossy_repair};

void damage_for_a_minute(Timeline& run) {
  run.inject(onset, std::nullopt, "damage_etcd_log", {"control-plane-1"});
  run.add(onset + 1min, "control-plane-1", control_plane_healing::RepairedMember{.compacted = true});
}

const Cases cases{
    {.waiver = "survivor_damaged", .impairment = damage_for_a_minute, .offence = lossy_repair, .until = 1min, .where = "control-plane-1", .elsewhere = "control-plane-2"},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_quorum_repairs
