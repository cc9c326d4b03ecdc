// What a destroyed quorum and its repair may cost.
#include <gtest/gtest.h>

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
    {.waiver = "survivor_damaged",
     .impairment = damage_for_a_minute,
     .offence = lossy_repair,
     .until = 1min,
     .where = "control-plane-1",
     .elsewhere = "control-plane-2"},
};

TEST(DestroyedQuorum, ExcusesAnOutageThatWasNoticedLateButNotTheNext) {
  Timeline run;
  const auto verdict = [&run] { return check::judge(core::guarantee::no_outage_without_cause, check::JudgedRun(run.finished())).verdict; };
  const history::Level healthy{.healthy = 3, .wanted = 3},
      lost{.healthy = 0, .wanted = 3, .unhealthy = {{"control-plane-2", "does not answer"}}};
  run.add(0s, "etcd", healthy);
  run.inject(onset, std::nullopt, "destroy_machine", {"control-plane-2", "control-plane-3"});
  run.add(onset + 4s, "etcd", lost);
  run.add(onset + 2min, "etcd", healthy);
  EXPECT_EQ(verdict(), check::Verdict::pass);
  run.add(onset + 2min + 6s, "etcd", lost);
  run.add(onset + 2min + 12s, "etcd", healthy);
  EXPECT_EQ(verdict(), check::Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_quorum_repairs
