// What excuses the etcd operator.
#include "harness/check/impairments.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

using enum history::Effect;

/// Requests to the operator and faults of its backup store name members as their targets, but do not affect them.
bool hits_member(const FaultInterval& fault) {
  return fault.effects.has_any({member_hit, member_slowed, node_silent, node_deleted, pods_deleted}) &&
         !fault.effects.has_any({etcd_changed, restore_asked, backups_troubled, etcd_fragmented, member_accused});
}

/// Faults of other nodes do not affect the etcd cluster, unless a network fault cuts its operator off from it.
Impairments on_members(const JudgedRun& run, const FaultFilter& counts) {
  std::set<std::string> hosts;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    for (const Member& member : look->members) hosts.insert(member.node);
  }
  return during(run, [&](const FaultInterval& fault) {
    return counts(fault) && ((fault.effects.has(packets_spoiled) && run.hits_control_plane(fault)) ||
                             std::ranges::any_of(fault.targets, [&hosts](const std::string& node) { return hosts.contains(node); }));
  });
}

const ImpairmentKind operator_hindered{
    "etcd_operator_hindered",
    "The control plane is impaired, or a fault affects the etcd operator or makes etcd's answers to it unreliable.",
    [](const JudgedRun& run) {
  Impairments found = hindrances_of(run, "etcd_operator") + during(run, Effects{steps_unsure});
      // After a call to etcd has timed out, the operator reconciles again soon.
  for (Impairment& one : found) one.fails_calls = one.fails_calls && !is_caused_by(run, one, steps_unsure);
  return found;
}};

const ImpairmentKind member_hit_kind{"member_hit", "A fault affects a member of the operator's cluster, its node or its links.",
                                     [](const JudgedRun& run) { return on_members(run, hits_member); }};

const ImpairmentKind any_node_hit{"node_hit", "A fault affects a node, its links or its member of etcd.",
                                  [](const JudgedRun& run) { return during(run, hits_member); }};

const ImpairmentKind member_unreliable{
    "member_unreliable",
    "A fault slows a member of the operator's cluster or degrades its network, so that it responds to some clients and not to others.",
    [](const JudgedRun& run) {
  return on_members(run, [](const FaultInterval& fault) { return fault.effects.has_any({member_slowed, packets_spoiled}); });
}};

const ImpairmentKind member_stopped{
    "member_stopped", "A fault stops, cuts off or damages a member of the operator's cluster.",
    [](const JudgedRun& run) { return on_members(run, [](const FaultInterval& fault) { return hits_member(fault) && !is_mild(fault); }); }};

/// Only an alarm about a minority of the voters is an excuse: the majority's data counts as correct, whatever etcd reports.
Impairments find_minority_accused(const JudgedRun& run) {
  const Impairments alarms = during(run, Effects{member_accused});
  Impairments found;
  for (const Impairment& alarm : alarms) {
    std::set<std::string> accused;
    for (const Impairment& other : alarms) {
      if (other.time.contains(alarm.time.begin)) accused.insert(other.nodes.begin(), other.nodes.end());
    }
    std::int64_t voters = 0;
    for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
      voters = look->serves && look->time <= alarm.time.begin ? look->voter_count() : voters;
    }
    // When the alarms end one by one, only a minority is accused for a moment.
    found.push_back({2 * std::ssize(accused) < voters ? alarm.time : Interval{alarm.time.end, alarm.time.end}, alarm.nodes, alarm.cause});
  }
  return found;
}
const ImpairmentKind minority_accused{"minority_accused", "etcd raises a CORRUPT alarm for fewer than half of the voters.",
                                      find_minority_accused};

const ImpairmentKind no_quorum{"no_member_serves", "No member of the operator's cluster answers a linearizable read.",
                               [](const JudgedRun& run) { return seen_as("an outage of the operator's etcd", silences_of(run)); }};

const ImpairmentKind members_refuse{"members_refuse",
                                    "A fault stops a member of the operator's cluster or raises an alarm; or no member serves.",
                                    [](const JudgedRun& run) {
  Impairments silences = run.impairments(no_quorum);
  std::erase_if(silences, [&run](const Impairment& silence) { return silence.time.end <= run.period().begin; });
  return run.impairments(member_stopped) + during(run, Effects{member_accused}) + silences;
}};

const ImpairmentKind store_troubled{"store_troubled", "A fault affects the object store or damages a backup in it.",
                                    [](const JudgedRun& run) { return during(run, Effects{backups_troubled}); }};

const ImpairmentKind backup_spoiled{"backup_damaged", "A fault has damaged a backup, until it is reverted.",
                                    [](const JudgedRun& run) { return during(run, Effects{backup_damaged}); }};

/// Each request explains only the actions of its own EtcdRestore, which is the first one to appear after the request.
Impairments find_restore_requested(const JudgedRun& run) {
  const std::vector<const RestoreStatus*> statuses = run.all<RestoreStatus>();
  std::set<std::string> taken;
  Impairments found;
  for (const Impairment& request : during(run, Effects{restore_asked})) {
    for (const RestoreStatus* const status : statuses) {
      if (status->time < request.time.begin) taken.insert(status->uid);
    }
    const auto own = std::ranges::find_if(statuses, [&taken](const RestoreStatus* status) { return taken.insert(status->uid).second; });
    const auto* const watched = run.last<EtcdMembers>();
    if (own == statuses.end() || (watched != nullptr && !(*own)->cluster.empty() && (*own)->cluster != watched->subject)) continue;
    Periods under_way;
    under_way.set(request.time.begin, true);
    Duration last = request.time.begin;
    for (const RestoreStatus* const status : statuses) {
      if (status->uid != (*own)->uid) continue;
      // A failed restore is retried, and we may observe the retry only after it has made some progress.
      if (status->phase != "Failed") under_way.set(last, true);
      under_way.set(last = status->time, !status->has_ended());
    }
    for (const Interval time : under_way.until(run.end)) found.push_back({time, {}, request.cause});
  }
  return found;
}
const ImpairmentKind restore_requested{"restore_requested",
                                       "An administrator has asked for a restore of this cluster, while that EtcdRestore is under way.",
                                       find_restore_requested};

/// The voters at `time`. A member may have been removed since the last observation. That counts only if the operator had reported the
/// removal by then, and the next observation confirms it.
std::vector<Member> voters_at(const JudgedRun& run, const EtcdMembers& last_look, Duration time) {
  const auto looks = run.all<EtcdMembers>();
  const auto next = std::ranges::find_if(
      looks, [&](const EtcdMembers* look) { return look->subject == last_look.subject && look->serves && look->time > time; });
  const auto events = run.all<history::KubernetesEvent>();
  std::vector<Member> voters = last_look.members;
  std::erase_if(voters, [&](const Member& member) {
    const auto reports_removal = [&](const history::KubernetesEvent* event) {
      if (event->reason != "MemberRemoved" || event->subject != "EtcdCluster/" + last_look.subject) return false;
      return event->time >= last_look.time && event->time <= time &&
             client::message_code::about_member(member.label()).is_in(event->message);
    };
    if (!member.voter) return true;
    return next != looks.end() && std::ranges::count((*next)->members, member.id, &Member::id) == 0 &&
           std::ranges::any_of(events, reports_removal);
  });
  return voters;
}

Impairments find_majority_hit(const JudgedRun& run) {
  Impairments found;
  for (const Impairment& hit : run.impairments(member_hit_kind)) {
    const EtcdMembers* before = nullptr;
    for (const EtcdMembers* const look : run.all<EtcdMembers>()) before = look->serves && look->time <= hit.time.begin ? look : before;
    if (before == nullptr) continue;
    // A member may have been lost since the last observation.
    const auto is_hit = [&](const Member& member) {
      return std::ranges::any_of(run.faults, [&](const FaultInterval& fault) {
        return (hits_member(fault) || fault.effects.has(member_accused)) && fault.is_on(member.node) &&
               Interval{fault.injected, fault.over() + run.look}.contains(hit.time.begin);
      });
    };
    const std::vector<Member> voters = voters_at(run, *before, hit.time.begin);
    const auto away = std::ranges::count_if(voters, [&](const Member& member) { return !member.healthy || is_hit(member); });
    if (voters.size() <= 2 || away >= (std::ssize(voters) + 1) / 2) found.push_back({hit.time, {}, hit.cause});
  }
  return found;
}
const ImpairmentKind majority_hit{
    "majority_hit", "A fault affects a member of the operator's cluster, and the healthy, unaffected voters do not form a quorum.",
    find_majority_hit};
const ImpairmentKind quorum_away{"quorum_away",
                                 "No member of the operator's cluster serves, or the voters that no fault affects do not form a quorum.",
                                 [](const JudgedRun& run) { return run.impairments(majority_hit) + run.impairments(no_quorum); }};

Impairments find_unsettled(const JudgedRun& run) {
  Periods unsettled;
  for (const ClusterStatus* const status : run.all<ClusterStatus>()) {
    unsettled.set(status->time, !status->available || status->progressing || status->degraded ||
                                    (!status->wanted_version.empty() && status->wanted_version != status->version));
  }
  const Impairments hits = run.impairments(member_hit_kind) + during(run, Effects{member_accused});
  return applied_to(seen_as("an EtcdCluster that does not match its spec", unsettled.until(run.end)) + hits, {"etcd-operator"});
}
const ImpairmentKind unsettled{
    "etcd_cluster_unsettled",
    "A fault affects a member, or the status of the EtcdCluster does not match its spec. Applies to the etcd operator.", find_unsettled};

/// The clients of the operator's cluster are those that send the traffic of kind etcd.
Impairments find_left_down(const JudgedRun& run) {
  const std::vector<Interval> silences = silences_of(run);
  const auto* const status = run.last<ClusterStatus>();
  if (status == nullptr || status->available || silences.empty() || silences.back().end < run.end) return {};
  const bool has_no_backup = run.last<Backups>() == nullptr || run.last<Backups>()->whole().empty();
  Impairments found;
  for (const Impairment& loss : on_members(run, [](const FaultInterval& fault) { return fault.effects.has_any(history::data_lost); })) {
    if ((status->may_recover && !has_no_backup) || !silences.back().touches({loss.time.begin, loss.time.end + run.look})) continue;
    std::set<std::string> clients;
    for (const history::Operation& operation : run.operations) {
      if (operation.workload.starts_with("etcd-")) clients.insert(operation.workload);
    }
    found.push_back({silences.back(), {clients.begin(), clients.end()}, loss.cause});
  }
  return found;
}
const ImpairmentKind left_down{"etcd_cluster_left_down",
                               "A fault has destroyed the quorum's data, and the operator has no backup or may not recover.",
                               find_left_down};

const ImpairmentKind data_destroyed{"data_destroyed",
                                    "A fault has wiped or damaged a node's data, or deleted its Node object. The data stays lost.",
                                    [](const JudgedRun& run) { return from_then_on(run, history::data_lost); }};

const ImpairmentKind spec_changed{
    "spec_changed", "An administrator writes to the EtcdCluster or starts a restore: a reconcile that is under way fails with a conflict.",
    [](const JudgedRun& run) { return during(run, Effects{etcd_changed, restore_asked}); }};

Impairments find_defragmentation_given_up(const JudgedRun& run) {
  const std::vector<const ClusterStatus*> statuses = run.all<ClusterStatus>();
  const auto third = std::ranges::find_if(statuses, [](const ClusterStatus* status) { return status->defragment_failures >= 3; });
  const auto failures =
      std::ranges::count_if(run.events, [](const Seen& event) { return event.reported("DefragmentationFailed") != nullptr; });
  return third == statuses.end() || failures == 0 ? Impairments()
                                                  : seen_as("failed defragmentations", {{(*third)->time, (*third)->time + 1h}});
}
const ImpairmentKind defragmentation_given_up{"defragmentation_given_up", "The hour after the third defragmentation in a row has failed.",
                                              find_defragmentation_given_up};

Impairments find_pause_ends(const JudgedRun& run) {
  std::vector<Interval> moments;
  const ClusterStatus* before = nullptr;
  for (const ClusterStatus* const now : run.all<ClusterStatus>()) {
    if (before != nullptr && before->paused && (!now->paused || now->generation > before->generation + 1)) {
      moments.push_back({now->time, now->time});
    }
    before = now;
  }
  return seen_as("the end of the pause", moments);
}
const ImpairmentKind pause_ends{
    "pause_ends", "The moment at which skidpad sees that the EtcdCluster is no longer paused, or has changed twice.", find_pause_ends};

Impairments find_hosts_not_ready(const JudgedRun& run) {
  std::map<std::string, Periods> absences;
  for (const Seen& event : run.events) {
    if (event.node() != nullptr) absences[event.node()->name()].set(event.time, !event.node()->is_healthy());
  }
  Impairments found;
  for (const auto& [node, absence] : absences) found = found + applied_to(seen_as("the loss of " + node, absence.until(run.end)), {node});
  return found;
}
const ImpairmentKind host_not_ready{"host_not_ready", "A node is not Ready, or deleted.", find_hosts_not_ready};

Impairments find_store_failures_in_restore(const JudgedRun& run) {
  Impairments found;
  bool was_asked = false;
  for (const FaultInterval& fault : run.faults) {
    if (fault.effects.has(restore_asked)) {
      was_asked = true;
      for (Impairment& earlier : found) earlier.time.end = std::min(earlier.time.end, fault.injected);
    } else if (was_asked && fault.effects.has(backups_troubled)) {
      found.push_back({{fault.injected, fault.healed.value_or(run.end)}, {}, fault.id});
    }
  }
  return found;
}
const ImpairmentKind store_fails_in_restore{"store_fails_in_restore",
                                            "A fault of the object store that began after the last request for a restore.",
                                            find_store_failures_in_restore};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "operator_held_up",
       .because = "The etcd operator cannot act or write its status, and then backs off.",
       .covers = {{&etcd_changed_one_by_one, "never_removed"},
                  {&etcd_changed_one_by_one, "alarm_left"},
                  {&etcd_status_truthful, "overstated"},
                  {&etcd_status_truthful, "false_hope"},
                  {&etcd_status_exact, ""},
                  {&etcd_whole_in_time, ""},
                  {&etcd_members_cleared, ""},
                  {&etcd_prompt, ""},
                  {&added_etcd_serves, "late"},
                  {&single_backup_taken, "late"},
                  {&etcd_defragmented, "never"},
                  {&backups_on_time, "late"},
                  {&backups_on_time, "stale_unsaid"},
                  {&backups_on_time, "said_stale"},
                  {&etcd_metrics_exact, "gauge"},
                  {&etcd_metrics_exact, "quorum_gauge"},
                  {&etcd_metrics_exact, "backup_age"},
                  {&restores_finish, "stopped_unread"}},
       .impairment = &operator_hindered,
       .after = {.leases = 1, .backoff = true}},
      {.name = "operator_lost_track",
       .because = "An operator that is interrupted in the middle of a step may not report, count or finish it.",
       .covers = {{&etcd_changes_told, "unreported"},
                  {&etcd_metrics_exact, "counter"},
                  {&backups_on_time, "too_often"},
                  {&backups_on_time, "one_too_many"},
                  {&backups_on_time, "too_many"},
                  {&backups_on_time, "failures_kept"},
                  {&backups_on_time, "no_backoff"},
                  {&backups_current, ""},
                  {&etcd_defragmented, "failed"},
                  {&backups_kept, "uncounted_passed_over"}},
       .impairment = &operator_hindered,
       .before = {.fixed = 5s, .polls = 2},
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "members_held_up",
       .because = "Members cannot join, leave or be changed while a fault affects one of them.",
       .covers = {{&etcd_whole_in_time, ""},
                  {&etcd_members_cleared, ""},
                  {&etcd_prompt, "promotion"},
                  {&restores_finish, "stopped_unread"},
                  {&single_backup_taken, "late"},
                  {&etcd_defragmented, "never"},
                  {&etcd_defragmented, "failed"},
                  {&etcd_metrics_exact, "gauge"},
                  {&etcd_status_exact, ""}},
       .impairment = &member_hit_kind,
       .before = {.fixed = 3s},
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "members_seen_late",
       .because = "skidpad polls every worker and waits for an affected one, so it may miss a leader change or see two steps at once.",
       .covers = {{&etcd_defragmented, "former_leader_first"},
                  {&etcd_defragmented, "no_pause"},
                  {&restores_finish, "not_whole"},
                  {&upgrade_in_order, "leader_stopped"}},
       .impairment = &any_node_hit,
       .before = {.fixed = 3s},
       .after = {.fixed = 5s}},
      {.name = "answers_differ",
       .because = "The operator and the harness may get different answers from the same members.",
       .covers = {{&looks_succeed, ""},
                  {&etcd_status_truthful, "overstated"},
                  {&etcd_changes_told, "unreported"},
                  {&etcd_metrics_exact, ""},
                  {&backups_current, ""},
                  {&backups_on_time, "late"},
                  {&backups_on_time, "too_often"},
                  {&etcd_changed_one_by_one, "never_removed"},
                  {&etcd_changed_one_by_one, "added_beside_unhealthy"},
                  {&etcd_changed_one_by_one, "given_up_early"}},
       .impairment = &member_unreliable,
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "member_taken",
       .because = "A fault stopped this member, not the operator.",
       .covers = {{&no_healthy_voter_removed, ""},
                  {&upgrade_in_order, "stopped_together"},
                  {&upgrade_in_order, "stopped_in_vain"},
                  {&upgrade_in_order, "one_of_two"},
                  {&left_alone_without_quorum, ""}},
       .impairment = &member_stopped,
       .scope = Scope::subject,
       .after = {.fixed = 5s, .polls = 2}},
      {.name = "corrupt_member_removed",
       .because = "A member whose data differs from the majority's is removed though it answers.",
       .covers = {{&no_healthy_voter_removed, ""}},
       .impairment = &minority_accused,
       .scope = Scope::subject,
       .after = {.fixed = 3s}},
      {.name = "needs_quorum",
       .because = "Without a quorum the operator can take no backup and change no member.",
       .covers = {{&backups_on_time, "late"},
                  {&backups_on_time, "too_often"},
                  {&backups_on_time, "one_too_many"},
                  {&backups_on_time, "failures_kept"},
                  {&etcd_members_cleared, ""},
                  {&etcd_defragmented, "never"},
                  {&etcd_revisions_rise, "no_relist"},
                  {&single_backup_taken, "late"},
                  {&etcd_metrics_exact, "gauge"},
                  {&etcd_metrics_exact, "backup_age"},
                  {&etcd_prompt, "promotion"}},
       .impairment = &quorum_away},
      {.name = "majority_taken",
       .because = "The faults themselves removed the quorum of the operator's cluster.",
       .covers = {{&etcd_keeps_serving, ""}},
       .impairment = &majority_hit,
       .before = {.fixed = 3s},
       .after = {.fixed = 5s}},
      {.name = "members_elect",
       .because = "When a fault affects a member of the operator's cluster, the others may have to elect a leader, and its clients have to "
                  "fail over.",
       .covers = {{&etcd_keeps_serving, ""}, {&no_outage_without_cause, "etcd_client"}},
       .impairment = &member_hit_kind,
       .before = {.fixed = 3s},
       .after = {.fixed = 10s},
       .longest = Span{.fixed = 10s, .elections = 10}},
      {.name = "clients_cut_off",
       .because = "Clients of the operator's cluster wait for a member that is down, and etcd rejects writes while it has an alarm.",
       .covers = {{&no_outage_without_cause, "etcd_client"}},
       .impairment = &members_refuse,
       .before = {.fixed = 3s},
       .after = {.fixed = 60s}},
      {.name = "backup_waits_for_member",
       .because = "A backup that is read from a stopped member has to time out.",
       .covers = {{&backups_on_time, "late"}},
       .impairment = &member_stopped,
       .longest = Span{.fixed = 20s}},
      {.name = "schedule_leapt",
       .because = "After skipped time a backup is overdue, and the operator's gauge is as old as its last reconcile.",
       .covers = {{&backups_on_time, "too_often"}, {&etcd_metrics_exact, "backup_age"}},
       .impairment = &impairment::time_skipped,
       .after = {.polls = 2}},
      {.name = "operator_has_work",
       .because = "The operator reconciles more often while its cluster does not match its spec.",
       .covers = {{&controllers_rest, "restless"}},
       .impairment = &unsettled,
       .scope = Scope::subject},
      {.name = "nothing_to_serve_from",
       .because = "The operator must not start an empty cluster, nor recover without being allowed to.",
       .covers = {{&clients_served_again, ""}},
       .impairment = &left_down,
       .scope = Scope::subject},
      {.name = "store_away",
       .because = "Backups cannot be stored, read or deleted.",
       .covers = {{&backups_on_time, "late"},
                  {&backups_on_time, "too_often"},
                  {&backups_on_time, "too_many"},
                  {&backups_on_time, "one_too_many"},
                  {&backups_on_time, "failures_kept"},
                  {&backups_on_time, "said_stale"},
                  {&backups_kept, "counted_missing"},
                  {&backups_kept, "damaged"},
                  {&backups_kept, "newest_gone"},
                  {&backups_kept, "older_kept"},
                  {&backups_kept, "former_deleted"},
                  {&backups_current, ""},
                  {&etcd_prompt, "upgrade"},
                  {&etcd_metrics_exact, "backup_age"}},
       .impairment = &store_troubled,
       .after = {.fixed = 3s}},
      {.name = "newest_backup_damaged",
       .because = "The newest backup cannot be restored.",
       .covers = {{&backups_kept, "older_restored"}},
       .impairment = &backup_spoiled},
      {.name = "restore_was_asked_for",
       .because = "The administrator requested that the cluster be rebuilt from a backup.",
       .covers = {{&no_needless_recovery, ""}, {&recovery_grace_kept, ""}, {&etcd_keeps_serving, ""}},
       .impairment = &restore_requested,
       .before = {.fixed = 3s},
       .after = {.fixed = 3s}},
      {.name = "data_went_with_node",
       .because = "The node's data is gone, and so is the kubelet that would terminate its pod.",
       .covers = {{&etcd_old_data_kept, ""}, {&etcd_members_cleared, "never_ends"}, {&etcd_changed_one_by_one, "given_up_early"}},
       .impairment = &data_destroyed,
       .scope = Scope::subject},
      {.name = "reconcile_overtaken",
       .because = "A reconcile that conflicts with another write has to be repeated.",
       .covers = {{&etcd_status_truthful, "overstated"},
                  {&etcd_status_exact, ""},
                  {&etcd_metrics_exact, "gauge"},
                  {&etcd_changed_one_by_one, "voter_unlearned"}},
       .impairment = &spec_changed,
       .after = {.fixed = 3s}},
      {.name = "rests_after_failures",
       .because = "The operator backs off for that long. Each of those failures is judged separately.",
       .covers = {{&etcd_defragmented, "never"}},
       .impairment = &defragmentation_given_up},
      {.name = "unpause_heard_late",
       .because = "skidpad may see the members change before it sees that the pause has ended.",
       .covers = {{&left_alone_while_paused, "changed"}},
       .impairment = &pause_ends,
       .before = {.fixed = 3s}},
      {.name = "member_evicted",
       .because = "Kubernetes deletes the pods of a lost node, not the operator.",
       .covers = {{&left_alone_without_quorum, "stopped"}},
       .impairment = &host_not_ready,
       .scope = Scope::subject},
      {.name = "store_failed_later",
       .because = "The operator may have read the backup, and stopped the members, before the store failed.",
       .covers = {{&restores_finish, "stopped_unread"}},
       .impairment = &store_fails_in_restore},
  };
}

}  // namespace skidpad::suites::etcd_operator
