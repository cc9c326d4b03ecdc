// When and where each waiver of the etcd operator excuses a violation.
#include "harness/suites/etcd_operator/judges.hpp"

#include <gtest/gtest.h>
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_etcd_operator {
namespace {

using namespace etcd_operator::guarantee;
using etcd_operator::Backups;
using etcd_operator::ClusterStatus;
using history::EtcdMembers;

const Names workers{"worker-1", "worker-2", "worker-3"};

/// A healthy voter on each worker.
EtcdMembers three_voters() {
  EtcdMembers look{.serves = true, .wanted = 3};
  for (const std::string& node : workers) {
    look.members.push_back({.id = node, .name = "data-on-" + node, .node = node, .voter = true, .healthy = true});
  }
  return look;
}

ClusterStatus running() { return {.available = true, .phase = "Running", .ready = 3, .voters = 3}; }

/// The status says so from the onset on.
auto said_for(Duration time, bool ClusterStatus::* condition) {
  return [=](Timeline& run) {
    ClusterStatus status = running();
    status.*condition = true;
    run.add(onset, "data", status);
    run.add(onset + time, "data", running());
  };
}

void silent_for_a_minute(Timeline& run) {
  run.add(onset, "data", EtcdMembers{.serves = false});
  run.add(onset + 1min, "data", three_voters());
}

void lost_without_leave_to_recover(Timeline& run) {
  run.add(0s, "data", three_voters());
  run.inject(onset, std::nullopt, "destroy_machine", workers);
  run.add(onset, "data", EtcdMembers{.serves = false});
  run.add(onset, "data", ClusterStatus{.may_recover = false, .available = false});
}

void restored_in_a_minute(Timeline& run) {
  run.inject(onset, std::nullopt, "restore_etcd", workers);
  run.add(onset, "restore", etcd_operator::RestoreStatus{.uid = "1", .phase = "Running"});
  run.add(onset + 1min, "restore", etcd_operator::RestoreStatus{.uid = "1", .phase = "Finished"});
}

void three_defragmentations_failed(Timeline& run) {
  run.add(onset, "data", ClusterStatus{.degraded = true, .defragment_failures = 3});
  run.inject(1min, 2min, "stop_process", {"control-plane-1"}, "etcd_operator");  // which explains the failure itself
  run.add(2min, "EtcdCluster/data", history::KubernetesEvent{.reason = "DefragmentationFailed"});
}

void write_silent_member(Timeline& run, Interval time) {
  EtcdMembers look = three_voters();
  run.add(0s, "data", running());
  run.add(0s, "data", look);
  run.add(time.end, "data", look);
  look.members.front().healthy = false;
  run.add(time.begin, "data", look);
}
const Offence overstated{&etcd_status_truthful, "overstated",
                         [](Timeline& run, const Spot& spot) { write_silent_member(run, spot.over(25s)); }};
const Offence too_few{&etcd_whole_in_time, "too_few", [](Timeline& run, const Spot& spot) { write_silent_member(run, spot.over(125s)); }};

void write_unreported_member(Timeline& run, const Spot& spot) {
  EtcdMembers look = three_voters();
  look.members.resize(1);
  run.add(0s, "data", look);
  look.members.push_back({.id = "learner", .name = "data-2", .node = "worker-2"});
  run.add(spot.at, "data", look);
}
const Offence unreported_member{&etcd_changes_told, "unreported", write_unreported_member};

void write_voter_removed(Timeline& run, const Spot& spot) {
  EtcdMembers look = three_voters();
  run.add(0s, "data", look);
  *std::ranges::find(look.members, spot.where, &EtcdMembers::Member::node) = {
      .id = "successor", .name = "data-4", .node = "worker-4", .voter = true, .healthy = true};
  run.add(spot.at, "data", look);
}
const Offence voter_removed{&no_healthy_voter_removed, "removed", write_voter_removed};

/// One is wanted every minute, from the first of these until the last.
void write_backups(Timeline& run, const std::vector<Duration>& times) {
  run.add(0s, "data", three_voters());
  Backups look{.every_seconds = 60, .count_max = 5};
  for (const Duration time : times) {
    look.objects.push_back({.name = "backup-" + std::to_string(look.objects.size()), .whole = true});
    run.add(time, "data", look);
  }
  look.unwanted = true;
  run.add(times.back(), "data", look);
}
const Offence late_backup{&backups_on_time, "late",
                          [](Timeline& run, const Spot& spot) { write_backups(run, {spot.over(70s).begin, spot.over(70s).end}); }};

/// The judge looks for a cause from 13 s before the first of three.
void write_early_backup(Timeline& run, const Spot& spot) {
  const Duration last = spot.span(15s).end;
  write_backups(run, {last - 2s, last - 1s, last});
}
const Offence early_backup{&backups_on_time, "too_often", write_early_backup};

void write_unserved(Timeline& run, const Spot& spot) {
  for (const Duration call : {spot.at - 5s, spot.at}) {
    run.record.operations.push_back(
        {.workload = spot.where, .operation = "put", .call = call, .returned = call, .outcome = history::Outcome::failed});
  }
  run.add(spot.at, "steady_state_after", history::PhaseBegan{});
}
const Offence unserved{&core::guarantee::clients_served_again, "unserved", write_unserved};

void write_forbidden_recovery(Timeline& run, const Spot& spot) {
  run.add(spot.at, "data", ClusterStatus{.may_recover = false, .grace = "10m", .phase = "Recovering"});
}
const Offence forbidden_recovery{&recovery_grace_kept, "not_allowed", write_forbidden_recovery};

void write_old_data_gone(Timeline& run, const Spot& spot) {
  run.add(spot.at, "data",
          etcd_operator::OldData{.recovery = "1", .members = {{"data-1", spot.where, false}, {"data-3", "worker-3", true}}});
}
const Offence old_data_gone{&etcd_old_data_kept, "gone", write_old_data_gone};

/// One member was defragmented long ago. Another still waits for it when the run ends.
void write_never_defragmented(Timeline& run, const Spot& spot) {
  for (const auto& [time, is_fragmented] : {std::pair<Duration, bool>{0s, true}, {10s, false}, {spot.over(97s).begin, true}}) {
    EtcdMembers look = three_voters();
    look.members[time < 1min ? 0 : 1].fragmented = is_fragmented;
    run.add(time, "data", look);
  }
  run.end = spot.over(97s).end;
}
const Offence never_defragmented{&etcd_defragmented, "never", write_never_defragmented, true};

void write_older_restored(Timeline& run, const Spot& spot) {
  run.add(0s, "data",
          Backups{.objects = {{.name = "older", .revision = 10, .whole = true}, {.name = "newer", .revision = 20, .whole = true}},
                  .claimed = {"older", "newer"}});
  run.add(spot.span(10s).begin, "EtcdCluster/data", history::KubernetesEvent{.reason = "RecoveryStarted"});
  run.add(spot.span(10s).end, "data", history::EtcdRecovery{.from_backup = true, .snapshot_revision = 10});
}
const Offence older_restored{&backups_kept, "older_restored", write_older_restored};

void write_silence(Timeline& run, Interval time) {
  run.add(0s, "data", three_voters());
  run.add(time.begin, "data", EtcdMembers{.serves = false});
  run.add(time.end, "data", three_voters());
}
const Offence silence{&etcd_keeps_serving, "silent", [](Timeline& run, const Spot& spot) { write_silence(run, spot.beginning()); }};
const Offence long_silence{&etcd_keeps_serving, "silent",
                           [](Timeline& run, const Spot& spot) { write_silence(run, {spot.at, spot.at + 1min}); }};

void write_writes_refused(Timeline& run, const Spot& spot) {
  run.add(0s, "data", three_voters());
  for (const auto& [call, outcome] :
       {std::pair{spot.outage().begin, history::Outcome::failed}, std::pair{spot.outage().end, history::Outcome::ok}}) {
    run.record.operations.push_back(
        {.workload = "etcd-0", .operation = "put", .target = "etcd", .call = call, .returned = call, .outcome = outcome});
  }
}
const Offence writes_refused{&core::guarantee::no_outage_without_cause, "etcd_client", write_writes_refused};

void write_not_whole(Timeline& run, const Spot& spot) {
  EtcdMembers look = three_voters();
  look.members.resize(1);
  run.add(0s, "data", look);
  run.add(0s, "data", history::EtcdRecovery{});
  run.add(spot.at, "restore", etcd_operator::RestoreStatus{.uid = "1", .phase = "Finished", .cluster = "data"});
}
const Offence not_whole{&restores_finish, "not_whole", write_not_whole};

void write_changed_in_pause(Timeline& run, const Spot& spot) {
  run.add(0s, "data", ClusterStatus{.paused = true});
  // A second pause.
  if (spot.at > onset) run.record.events.front().time -= 1min, run.add(onset - 59s, "data", ClusterStatus{.paused = true});
  run.add(spot.at, "data", etcd_operator::MemberPods{.pods = {{.uid = "new"}}});
}
const Offence changed_in_pause{&left_alone_while_paused, "changed", write_changed_in_pause};
void unpaused(Timeline& run) { run.add(onset, "data", running()); }

void write_stopped_without_quorum(Timeline& run, const Spot& spot) {
  run.add(0s, "data", three_voters());
  run.add(1s, "data", etcd_operator::MemberPods{.pods = {{.uid = "old", .node = spot.where, .phase = "Running"}}});
  run.add(2s, "data", EtcdMembers{.serves = false});
  run.add(spot.at, "data", etcd_operator::MemberPods{});
}
const Offence stopped_without_quorum{&left_alone_without_quorum, "stopped", write_stopped_without_quorum};
void host_away_for_a_minute(Timeline& run) { write_absence(run, {onset, onset + 1min}, "worker-1"); }

void write_stopped_unread(Timeline& run, const Spot& spot) {
  run.add(0s, "data", Backups{.answers = false});
  run.inject(1s, std::nullopt, "restore_etcd", workers);
  run.add(spot.over(25s).begin, "data", EtcdMembers{.serves = false});
  run.add(spot.over(25s).end, "data", three_voters());
  run.add(spot.over(25s).end, "again", etcd_operator::RestoreStatus{.phase = "Finished"});
}
const Offence stopped_unread{&restores_finish, "stopped_unread", write_stopped_unread};

const Cases cases{
    {.waiver = "majority_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1", "worker-2"}),
     .offence = long_silence,
     .from = -3s,
     .until = 1min + 5s},
    {.waiver = "members_elect",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = silence,
     .from = -3s,
     .until = 1min + 10s,
     .longest = 20s},
    {.waiver = "clients_cut_off",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = writes_refused,
     .from = -3s,
     .until = 1min + 60s,
     .lasts = 30s},
    {.waiver = "members_seen_late",
     .impairment = fault_for(1min, "power_off", {"worker-4"}),
     .offence = not_whole,
     .from = -3s,
     .until = 1min + 5s},
    {.waiver = "operator_held_up",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "etcd_operator"),
     .offence = overstated,
     .until = 1min + 15s},
    {.waiver = "operator_lost_track",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "etcd_operator"),
     .offence = unreported_member,
     .from = -25s,
     .until = 1min + 25s},
    {.waiver = "members_held_up",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = too_few,
     .from = -3s,
     .until = 1min + 25s},
    {.waiver = "answers_differ", .impairment = fault_for(1min, "slow_disk", {"worker-1"}), .offence = overstated, .until = 1min + 25s},
    {.waiver = "member_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = voter_removed,
     .until = 1min + 25s,
     .elsewhere = "worker-2"},
    {.waiver = "corrupt_member_removed",
     .impairment = fault_for(1min, "corrupt_alarm", {"worker-1"}),
     .offence = voter_removed,
     .until = 1min + 3s,
     .elsewhere = "worker-2"},
    {.waiver = "needs_quorum", .impairment = silent_for_a_minute, .offence = late_backup, .until = 1min},
    {.waiver = "backup_waits_for_member",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = late_backup,
     .until = 1min,
     .longest = 20s},
    {.waiver = "schedule_leapt", .impairment = fault_for(1min, "skip_time", {}), .offence = early_backup, .until = 1min + 20s},
    {.waiver = "operator_has_work",
     .impairment = said_for(1min, &ClusterStatus::progressing),
     .offence = restless,
     .until = 1min,
     .where = "etcd-operator",
     .elsewhere = "node-healer"},
    {.waiver = "nothing_to_serve_from",
     .impairment = lost_without_leave_to_recover,
     .offence = unserved,
     .where = "etcd-1",
     .elsewhere = "kv-1"},
    {.waiver = "store_away", .impairment = fault_for(1min, "backup_store", workers), .offence = late_backup, .until = 1min + 3s},
    {.waiver = "newest_backup_damaged", .impairment = fault_for(1min, "damage_backup", workers), .offence = older_restored, .until = 1min},
    {.waiver = "restore_was_asked_for", .impairment = restored_in_a_minute, .offence = forbidden_recovery, .from = -3s, .until = 1min + 3s},
    {.waiver = "data_went_with_node",
     .impairment = fault_once("reinstall_machine", {"worker-1"}),
     .offence = old_data_gone,
     .elsewhere = "worker-2"},
    {.waiver = "reconcile_overtaken", .impairment = fault_once("change_etcd", workers), .offence = overstated, .until = 3s},
    {.waiver = "rests_after_failures", .impairment = three_defragmentations_failed, .offence = never_defragmented, .until = 1h},
    {.waiver = "unpause_heard_late", .impairment = unpaused, .offence = changed_in_pause, .from = -3s, .until = 0s},
    {.waiver = "member_evicted",
     .impairment = host_away_for_a_minute,
     .offence = stopped_without_quorum,
     .until = 1min,
     .elsewhere = "worker-2"},
    {.waiver = "store_failed_later", .impairment = fault_for(1min, "backup_store", workers), .offence = stopped_unread, .until = 1min},
};

/// The operator removes the third voter, a fault freezes the first, and no look lies between the two.
check::Verdict verdict_on_shrinking_cluster(Duration reported, bool is_removed, const std::string& about = "EtcdCluster/data") {
  Timeline run;
  EtcdMembers after = three_voters();
  if (is_removed) after.members.pop_back();
  run.add(0s, "data", three_voters());
  run.add(reported, about, history::KubernetesEvent{.reason = "MemberRemoved", .message = "Member data-on-worker-3 removed"});
  run.inject(onset, onset + 1min, "stop_process", {"worker-1"}, "etcd");
  run.add(onset + 1s, "data", EtcdMembers{.serves = false});
  run.add(onset + 1min, "data", after);
  const check::Judgement judgement = check::judge(run.finished());
  const auto found = std::ranges::find(judgement.guarantees, etcd_keeps_serving.name, &check::Guarantee::name);
  return found == judgement.guarantees.end() ? check::Verdict::unknown : found->verdict;
}

TEST(MajorityTaken, CountsNoVoterThatWasRemovedBeforeTheFault) {
  EXPECT_EQ(verdict_on_shrinking_cluster(onset - 1ms, true), check::Verdict::pass);
  EXPECT_EQ(verdict_on_shrinking_cluster(onset + 1ms, true), check::Verdict::fail) << "the operator took the quorum";
  EXPECT_EQ(verdict_on_shrinking_cluster(onset - 1ms, false), check::Verdict::fail) << "its report was wrong";
  EXPECT_EQ(verdict_on_shrinking_cluster(onset - 1ms, true, "EtcdCluster/other"), check::Verdict::fail) << "it was about another cluster";
}

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_etcd_operator
