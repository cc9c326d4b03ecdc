// What the guarantees of the etcd operator must notice in a record that had passed.
#include "harness/suites/core/judges.hpp"
#include "harness/suites/etcd_operator/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

using namespace edits;
using namespace guarantee;
using core::guarantee::no_outage_without_cause;
using core::guarantee::only_writes_since_snapshot_lost;

const Base lost_member{
    .scenarios = {"managed-etcd-leader-disk-lost", "managed-etcd-disk-lost", "managed-etcd-dead-host"}, .hold = 150s, .adapt = lighten};
const Base lost_quorum{.scenarios = {"managed-etcd-quorum-destroyed", "managed-etcd-newest-survivor"}};
const Base backed_up{.scenarios = {"managed-etcd-backups-withdrawn"}, .hold = 100s};
const Base restored{
    .scenarios = {"managed-etcd-restore", "managed-etcd-restore-beside-frozen-kubelet", "managed-etcd-restore-after-wrong-clock"},
    .hold = 5s};
const Base upgraded{.scenarios = {"managed-etcd-upgrade", "managed-etcd-upgrade-awaits-backup"}};
const Base paused{.scenarios = {"managed-etcd-paused-without-quorum", "managed-etcd-paused"}};
const Base fragmented{.scenarios = {"managed-etcd-fragmented"}, .adapt = lighten};
const Base single_backup{.scenarios = {"managed-etcd-single-backup"}, .hold = 5s};
const Base second_cluster{.scenarios = {"managed-etcd-second-cluster"}, .hold = 5s, .adapt = [](scenario::Scenario& it) {
  lighten(it), it.faults.resize(1), it.faults.front().duration = Duration(2min);
}};

const std::string cluster = "data";

/// Alters a member that does not lead, for that time.
void alter_follower(Editor& e, Interval time, const Editor::Change<Member>& alter) {
  std::vector<Member> followers = e.state<EtcdMembers>(cluster, time.begin).members;
  std::erase_if(followers, [](const Member& member) { return member.leader; });
  e.change_during<EtcdMembers>(cluster, time, [&, id = e.pick(followers).id](auto& it) {
    for (Member& member : it.members) {
      if (member.id == id) alter(member);
    }
    std::erase_if(it.members, [](const Member& member) { return member.id.empty(); });
  });
}
void removed(Member& member) { member.id.clear(); }
void silent(Member& member) { member.healthy = false, member.version.clear(); }
void silence(Editor& e, Interval time) {
  e.change_during<EtcdMembers>(cluster, time, [](auto& it) { it = {{it.time, it.subject}, false, it.wanted}; });
}
void join(Editor& e, Interval time, const Member& member) {
  e.change_during<EtcdMembers>(cluster, time, [&](auto& it) {
    if (it.serves) it.members.push_back(member);
  });
}
Duration when(Editor& e, const std::string& phase) {
  return e.first<ClusterStatus>([&](auto& it) { return it.phase == phase; }).time;
}

// Members.

EDIT(etcd_keeps_serving, it_stops_and_the_operator_says_so, lost_quorum) {
  const Interval time = e.calm(20s);
  silence(e, time);
  e.refuse_requests(time, true);
  e.change_during<ClusterStatus>(cluster, time,
                                 [](auto& it) { it.phase = "QuorumLost", it.available = false, it.ready = 0, it.ready_members.clear(); });
  e.add(time.begin, "EtcdCluster/" + cluster, KubernetesEvent{.reason = "QuorumLost"});
}
EDIT(no_healthy_voter_removed, a_follower_is_removed, lost_member) { alter_follower(e, e.calm(5s), removed); }
EDIT(etcd_changed_one_by_one, two_learners_join_at_once, lost_member) {
  const Interval time = e.calm(2s);
  join(e, time, {.id = "a", .name = "data-8", .node = "worker-8"});
  join(e, time, {.id = "b", .name = "data-9", .node = "worker-9"});
}
EDIT(etcd_changed_one_by_one, a_member_joins_as_a_voter, lost_member) {
  join(e, e.calm(2s), {.id = "a", .node = "worker-9", .voter = true});
}
EDIT(etcd_changed_one_by_one, two_members_share_a_host, lost_member) {
  join(e, e.calm(2s), {.id = "a", .name = "data-9", .node = e.pick(e.state<EtcdMembers>(cluster, e.run.period().begin).members).node});
}
EDIT(etcd_changed_one_by_one, a_dead_member_is_kept, lost_member) { alter_follower(e, e.calm(2min), silent); }
EDIT(etcd_changed_one_by_one, a_member_is_given_up_at_once, lost_member) {
  const Interval time = e.calm(20s);
  alter_follower(e, time, silent);
  e.change_during<EtcdMembers>(cluster, {time.begin + 10s, time.end - 1s},
                               [](auto& it) { std::erase_if(it.members, [](const Member& member) { return !member.healthy; }); });
}
EDIT(etcd_whole_in_time, a_member_is_missing_for_minutes, lost_member) { alter_follower(e, e.calm(135s), removed); }
EDIT(etcd_prompt, an_upgrade_does_not_begin, lost_member) {
  e.change_during<ClusterStatus>(cluster, e.calm(2min), [](auto& it) { it.wanted_version = "3.4.37"; });
}
EDIT(etcd_prompt, a_learner_waits_minutes_for_its_vote, lost_member) {
  const EtcdMembers look = e.last<EtcdMembers>([](auto& it) { return it.voter_count() < std::ssize(it.members); });
  e.change_one(look, [](auto& it) { std::ranges::find(it.members, false, &Member::voter)->version = "3.4.23"; });
  e.stall(look.time, 10min);
}
/// The pod of the member that was replaced, and when it was last a member.
std::pair<MemberPods::Pod, Duration> former_pod(Editor& e) {
  for (const MemberPods::Pod& pod : e.state<MemberPods>(cluster, e.run.period().begin).pods) {
    const auto lists_it = [&](const EtcdMembers& look) { return std::ranges::count(look.members, pod.name, &Member::name) > 0; };
    if (!lists_it(e.last<EtcdMembers>())) return {pod, e.last<EtcdMembers>(lists_it).time};
  }
  throw Unfit("no member left");
}
EDIT(etcd_members_cleared, its_pod_stays, lost_member) {
  const auto former = former_pod(e);
  e.change_during<MemberPods>(cluster, from(former.second), [&](auto& it) { it.pods.insert(it.pods.begin(), former.first); });
}
EDIT(etcd_members_cleared, its_secret_stays, lost_member) {
  const auto former = former_pod(e);
  e.change_during<MemberPods>(cluster, from(former.second), [&](auto& it) { it.secrets.push_back(former.first.name + "-tls"); });
}

Interval pause(Editor& e) {
  const Duration begin = e.first<ClusterStatus>([](auto& it) { return it.paused; }).time;
  return {begin + e.run.timers.healer_poll_interval + 1s,
          e.first<ClusterStatus>([&](auto& it) { return it.time > begin && !it.paused; }).time - 5s};
}
EDIT(left_alone_while_paused, a_pod_is_created, paused) {
  e.change_during<MemberPods>(cluster, e.within(pause(e), 1s),
                              [](auto& it) { it.pods.push_back({"data-9", "uid-9", "worker-1", "Pending"}); });
}
EDIT(left_alone_while_paused, a_member_is_added, paused) {
  join(e, from(pause(e).begin + e.random.between(0s, 5s)), {.id = "a", .name = "data-9", .node = "worker-9"});
}

// What the operator says.

EDIT(etcd_status_truthful, it_hides_an_outage, lost_member) { silence(e, e.calm(1min)); }
EDIT(etcd_status_truthful, it_counts_a_silent_member_as_ready, lost_member) { alter_follower(e, e.calm(1min), silent); }
EDIT(etcd_status_truthful, it_hides_an_alarm, lost_member) {
  e.change_during<EtcdMembers>(cluster, e.calm(1min), [](auto& it) { it.alarm = true; });
}
EDIT(etcd_status_exact, a_field_is_wrong, lost_member) {
  e.change_during<ClusterStatus>(cluster, e.calm(1min), e.pick(std::vector<Editor::Change<ClusterStatus>>{[](auto& it) {
    it.version = "3.3.0";
  }, [](auto& it) { it.ready_members.back() = "data-9"; }, [](auto& it) { ++it.voters; }, [](auto& it) {
    it.available = false;
  }, [](auto& it) { it.degraded = true; }, [](auto& it) { it.progressing = true; }, [](auto& it) { it.said_paused = true; }}));
}
EDIT(etcd_status_exact, the_phase_is_wrong, lost_member) {
  e.change_during<ClusterStatus>(cluster, e.calm(2min),
                                 [phase = e.pick(std::vector{"Failed", "QuorumLost"})](auto& it) { it.phase = phase; });
}
EDIT(etcd_changes_told, a_change_of_members_has_no_event, lost_member) {
  e.drop<KubernetesEvent>([reason = e.pick(std::vector{"NewMemberAdded", "MemberPromoted"})](auto& it) { return it.reason == reason; });
}
EDIT(etcd_changes_told, an_outage_or_a_recovery_has_no_event, lost_quorum) {
  e.drop<KubernetesEvent>(
      [reason = e.pick(std::vector{"QuorumLost", "RecoveryStarted", "RecoveryFinished"})](auto& it) { return it.reason == reason; });
}
EDIT(etcd_metrics_exact, a_gauge_is_wrong, lost_member) {
  e.samples(e.pick(std::vector{"etcd_operator_members_ready", "etcd_operator_members_wanted", "etcd_operator_quorum_lost"}), e.calm(1min),
            [](auto& it) { ++it.value; });
}
EDIT(etcd_metrics_exact, it_counts_no_step, lost_member) {
  e.samples("controller_etcd_operator_actions_total", always, [](auto& it) { it.value = 0; });
}
EDIT(etcd_metrics_exact, the_backup_gets_older_and_older, backed_up) {
  e.samples("etcd_operator_backup_age_seconds", always, [](auto& it) { it.value = runtime::seconds(it.time); });
}

// Recoveries.

EDIT(no_needless_recovery, a_healthy_cluster_is_started_again, lost_member) {
  e.change_during<EtcdMembers>(cluster, from(e.calm().begin), [](auto& it) { it.cluster_id = "another"; });
}
EDIT(no_needless_recovery, a_backup_is_preferred_to_a_survivor, lost_quorum) {
  e.change<EtcdRecovery>([](auto& it) { it.from_backup = true; });
}
EDIT(no_needless_recovery, one_restore_is_followed_by_another_restart, restored) {
  e.add(e.run.end - 1s, cluster, EtcdRecovery{.id = "r9", .member = "data-9"});
}
EDIT(recovery_grace_kept, it_does_not_wait, lost_quorum) {
  e.change<ClusterStatus>([](auto& it) { it.grace = "10m0s"; });
}
EDIT(recovery_grace_kept, it_is_not_allowed, lost_quorum) {
  e.change<ClusterStatus>([](auto& it) { it.may_recover = false; });
}
EDIT(old_cluster_ended, an_old_pod_is_still_there, lost_quorum) {
  MemberPods::Pod old = e.pick(e.state<MemberPods>(cluster, when(e, "QuorumLost")).pods);
  old.deleting = e.random.chance({1, 2});
  e.change_during<MemberPods>(cluster, {when(e, "Recovering"), e.first<EtcdRecovery>().time}, [&](auto& it) {
    std::erase_if(it.pods, [&](const MemberPods::Pod& pod) { return pod.uid == old.uid; });
    it.pods.push_back(old);
  });
}
EDIT(left_alone_without_quorum, the_survivor_is_stopped, lost_quorum) {
  e.change_during<MemberPods>(cluster, e.within({when(e, "QuorumLost"), when(e, "Recovering") - 3s}, 1s), [&](auto& it) {
    std::erase_if(it.pods, [&](const MemberPods::Pod& pod) { return !e.run.faults.front().is_on(pod.node); });
  });
}
EDIT(etcd_old_data_kept, the_survivors_data_is_gone, lost_quorum) {
  e.change<OldData>([](auto& it) { std::ranges::find(it.members, true, &OldData::Member::kept)->kept = false; });
}
EDIT(etcd_revisions_rise, a_read_goes_back, lost_quorum) {
  e.add(e.within(e.run.period()).begin, cluster, history::EtcdRevisionBack{.from = 120, .to = 119});
}
EDIT(etcd_revisions_rise, watchers_are_not_told_to_list_again, lost_quorum) { e.drop<history::EtcdRelist>(); }
EDIT(only_writes_since_snapshot_lost, a_write_after_the_restore_is_dropped, restored) { e.drop_write(e.is_final_read()); }
EDIT(only_writes_since_snapshot_lost, the_revision_is_not_raised, restored) {
  const EtcdRecovery recovery = e.first<EtcdRecovery>();
  for (Operation* const write : e.operations([&](auto& it) { return is_put(it) && it.revision > recovery.raised_to; })) {
    *write->revision -= recovery.raised_to - recovery.restored_revision;
  }
}
EDIT(restores_finish, it_never_ends_or_fails, restored) {
  e.change<RestoreStatus>(
      [phase = e.pick(std::vector{"Running", "Failed"})](auto& it) { it.phase = it.phase == "Finished" ? phase : it.phase; });
}
EDIT(restores_finish, it_is_called_finished_at_once, restored) {
  e.change_one(e.first<RestoreStatus>(), [](auto& it) { it.phase = "Finished"; });
}
EDIT(restores_finish, the_operator_ignores_it, restored) {
  e.change<RestoreStatus>([](auto& it) { it.phase.clear(), it.revision = 0; });
}

// Backups.

/// Alters the newest backup of an idle moment, from then on.
void alter_newest(Editor& e, Duration time, const Editor::Change<Backups::Object>& alter) {
  e.change_during<Backups>(cluster, from(time), [&, name = e.state<Backups>(cluster, time).claimed.back()](auto& it) {
    for (Backups::Object& object : it.objects) {
      if (object.name == name) alter(object);
    }
    std::erase_if(it.objects, [](const Backups::Object& object) { return object.name.empty(); });
  });
}
EDIT(backups_kept, the_newest_is_deleted, backed_up) {
  alter_newest(e, e.calm().begin, [](auto& it) { it.name.clear(); });
}
EDIT(backups_kept, a_damaged_one_is_counted, backed_up) {
  alter_newest(e, e.calm().begin, [](auto& it) { it.whole = false, it.damaged = true; });
}
EDIT(backups_kept, an_older_one_is_restored, restored) {
  if (e.first<EtcdRecovery>().snapshot_revision == 1) throw Unfit("there is no older one");
  e.change<EtcdRecovery>([](auto& it) { it.snapshot_revision = it.restored_revision = 1; });
}
EDIT(backups_current, one_is_from_a_member_that_was_left_behind, backed_up) {
  const Backups look = e.any<Backups>([&](auto& it) { return it.time > e.run.period().begin + 1min && !it.unwanted; });
  const std::int64_t revision = std::ranges::max(look.objects, {}, &Backups::Object::revision).revision;
  e.change<Backups>([&](auto& it) {
    for (Backups::Object& object : it.objects) object.revision = object.revision == revision ? 1 : object.revision;
  });
}
EDIT(backups_on_time, some_are_left_out, backed_up) {
  e.drop<Backups>([time = e.calm(45s)](auto& it) { return time.contains(it.time); });
}
EDIT(backups_on_time, none_is_ever_deleted, backed_up) {
  std::map<std::string, Backups::Object> ever;
  e.change<Backups>([&](auto& it) {
    for (const Backups::Object& object : std::exchange(it.objects, {})) ever[object.name] = object;
    for (const auto& [name, object] : ever) it.objects.push_back(object);
  });
}
EDIT(backups_on_time, they_go_on_unwanted, backed_up) {
  e.change_during<Backups>(cluster, from(e.recovered(10s).end), [](auto& it) { it.objects.push_back({"etcd/another.db", 9999, true}); });
}
void alter_outcome(Editor& e, const Editor::Change<Outcome>& alter) { e.change_one(e.first<Outcome>(), alter); }
EDIT(single_backup_taken, it_is_taken_twice, single_backup) {
  alter_outcome(e, [](auto& it) { it.claimed = it.whole = 2; });
}
EDIT(single_backup_taken, it_is_not_in_the_store, single_backup) {
  alter_outcome(e, [](auto& it) { it.whole = 0; });
}
EDIT(single_backup_taken, it_is_never_taken, single_backup) {
  alter_outcome(e, [](auto& it) { it.claimed = it.whole = 0; });
}
EDIT(added_etcd_serves, it_stays_too_small, second_cluster) {
  alter_outcome(e, [&](auto& it) { it.serving = e.random.below(3); });
  e.stall(e.run.faults.front().injected + 1min, 15min);
}
EDIT_EVIDENCE(added_etcd_serves, it_is_deleted_before_any_member_serves, second_cluster) {
  alter_outcome(e, [](auto& it) { it.serving = 0, it.phase = "Creating"; });
}

// Upgrades and defragmentation.

void each_member(Editor& e, Interval time, const Editor::Change<Member>& alter) {
  e.change<EtcdMembers>(time, [&](auto& it) { std::ranges::for_each(it.members, alter); });
}
/// The looks at which a member was stopped for its upgrade.
std::vector<EtcdMembers> stops(Editor& e) {
  return e.all<EtcdMembers>([&](auto& it) { return it.time > e.run.period().begin && it.serving_count() == 2; });
}
EDIT(upgrade_in_order, the_leader_goes_first, upgraded) {
  const EtcdMembers stop = stops(e).front();
  each_member(e, {0s, stop.time - 1ns}, [&](auto& it) { it.leader = stop.find(it.id) != nullptr && !stop.find(it.id)->healthy; });
}
EDIT(etcd_keeps_serving, two_of_three_are_stopped_at_once_for_an_upgrade, upgraded) {
  silence(e, {stops(e).at(0).time, stops(e).at(1).time + 5s});
}
EDIT(upgrade_in_order, it_skips_a_minor_version, upgraded) {
  each_member(e, always,
              [wanted = e.last<ClusterStatus>().version](auto& it) { it.version = it.version == wanted ? "3.6.0" : it.version; });
}
EDIT(upgrade_in_order, no_backup_comes_first, upgraded) {
  e.drop<Backups>([&](auto& it) { return it.time > e.run.faults.front().injected; });
}

Duration first_defragmented(Editor& e) {
  return e.first<KubernetesEvent>([](auto& it) { return it.reason == "Defragmented"; }).time;
}
EDIT(etcd_defragmented, all_at_once, fragmented) {
  each_member(e, from(first_defragmented(e)), [](auto& it) { it.fragmented = false; });
}
EDIT(etcd_defragmented, the_leader_goes_first, fragmented) {
  const EtcdMembers look =
      e.first<EtcdMembers>([](auto& it) { return std::ranges::count_if(it.members, &Member::fragmented) == 2 && it.serving_count() == 3; });
  each_member(e, always, [&](auto& it) { it.leader = !look.find(it.id)->fragmented; });
}
EDIT(etcd_defragmented, the_leader_is_forgotten, fragmented) {
  each_member(e, from(first_defragmented(e)), [](auto& it) { it.fragmented = it.fragmented || it.leader; });
  e.stall(e.recovered().begin, 5min);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
