// When and where each waiver of a self-hosted control plane excuses a violation.
#include "harness/suites/self_hosting/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_self_hosting {
namespace {

using namespace self_hosting::guarantee;
using history::KubernetesEvent;
using self_hosting::Checkpoint;
using self_hosting::Pivot;

const std::string here = "control-plane-1", there = "control-plane-2";
const std::string scheduler = "kube-system/kube-scheduler-5d4f9c-x7k2p", checkpointer = "kube-system/pod-checkpointer-b8m4q";

/// Until its checkpointer has its own copy again.
auto reinstalled_in(Duration time) {
  return [time](Timeline& run) {
    run.inject(onset, std::nullopt, "reinstall_machine", {here});
    run.add(onset + 100ms, checkpointer, Checkpoint{.node = here, .parent = "there", .copy = "none", .data = "none"});
    run.add(onset + time, checkpointer, Checkpoint{.node = here, .parent = "ready", .copy = "active", .data = "whole"});
  };
}

void api_away_for_a_minute(Timeline& run) { write_outage(run, {onset, onset + 1min}, "api"); }

Checkpoint sound(const std::string& node) { return {.node = node, .parent = "ready", .copy = "inactive", .data = "whole", .running = 1}; }

/// For longer than the checkpointer's two looks and a half.
void write_unsound(Timeline& run, const Spot& spot, const Checkpoint& unsound) {
  run.add(spot.over(12500ms).begin, scheduler, unsound);
  run.add(spot.over(12500ms).end, scheduler, sound(spot.where));
}
void write_missing(Timeline& run, const Spot& spot) {
  write_unsound(run, spot, {.node = spot.where, .parent = "ready", .copy = "none", .data = "none", .running = 1});
}
const Offence missing{&checkpoints_follow, "missing", write_missing};

void write_idle(Timeline& run, const Spot& spot) {
  write_unsound(run, spot, {.node = spot.where, .parent = "there", .copy = "inactive", .data = "whole", .running = 0});
}
const Offence idle{&checkpoints_follow, "idle", write_idle};

/// The violation is the part of the grace period, less a look and a half, in which the parent was still there.
void write_removed_early(Timeline& run, const Spot& spot) {
  run.add(0s, scheduler, sound(spot.where));
  run.add(spot.over(0s).end, scheduler, Checkpoint{.node = spot.where, .parent = "gone", .copy = "inactive", .data = "whole"});
  run.add(spot.over(0s).begin + 52500ms, scheduler, Checkpoint{.node = spot.where, .parent = "gone", .copy = "none", .data = "none"});
}
const Offence removed_early{&checkpoints_follow, "removed_early", write_removed_early};

void write_removed_late(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(77500ms);
  run.add(0s, scheduler, sound(spot.where));
  run.add(time.begin, scheduler, Checkpoint{.node = spot.where, .parent = "gone", .copy = "inactive", .data = "whole"});
  run.add(time.end, scheduler, Checkpoint{.node = spot.where, .parent = "gone", .copy = "none", .data = "none"});
}
const Offence removed_late{&checkpoints_follow, "removed_late", write_removed_late};

void write_temporary(Timeline& run, Interval time) {
  run.add(time.begin, "control-plane-3", Pivot{.temporary = 3, .ready = true});
  run.add(time.end, "control-plane-3", Pivot{.temporary = 0, .ready = true});
}
void write_left_without(Timeline& run, const Spot& spot) {
  run.add(0s, spot.where, Pivot{.ready = false});
  write_temporary(run, {0s, spot.at});
}
const Offence left_without{&pivoted_when_ready, "left_without", write_left_without};

void write_came_back(Timeline& run, const Spot& spot) {
  write_temporary(run, {0s, 1min});
  write_temporary(run, {spot.at, spot.at + 1min});
}
const Offence came_back{&pivoted_when_ready, "came_back", write_came_back};

void write_left_leading(Timeline& run, const Spot& spot) {
  self_hosting::EtcdHandover look{
      .members = {{"etcd-1", true, true}, {"etcd-2", true, true}, {"etcd-3", true, true}, {"bootstrap", true, true}}, .led_by_first = true};
  run.add(0s, "etcd", look);
  look.members.pop_back();
  run.add(spot.at, "etcd", look);
  run.add(spot.at + 20s, "faults", history::PhaseBegan{});
  for (const Duration call : {spot.at, spot.at + 10s}) {
    run.record.operations.push_back(
        {.workload = "handover", .operation = "put", .call = call, .returned = call, .outcome = history::Outcome::ok});
  }
}
const Offence left_leading{&etcd_handed_over, "left_leading", write_left_leading};

void write_left_lost(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(6min);
  run.add(0s, "faults", history::PhaseBegan{});
  run.add(0s, "Pod/pod-checkpointer-b8m4q", KubernetesEvent{.reason = "Started"});
  for (const auto& [when, is_ready] : {std::pair{Duration::zero(), true}, std::pair{time.begin, false}, std::pair{time.end, true}}) {
    run.add(when, "Pod/" + scheduler, history::ObjectSeen{.change = "modified", .healthy = is_ready});
  }
  run.add(time.end - 10s, "Deployment/kube-scheduler", KubernetesEvent{.reason = "Rescued"});
}
const Offence left_lost{&rescues_patient, "left_lost", write_left_lost};

void write_failed_handshake(Timeline& run, const Spot& spot) {
  using self_hosting::CertificateShown;
  run.add(0s, "kube-apiserver", CertificateShown{.begins = 0, .ends = 86400, .node = spot.where});
  run.add(spot.over(0s).begin, "kube-apiserver", CertificateShown{.error = "connection refused", .node = spot.where});
  run.add(spot.over(0s).end, "kube-apiserver", CertificateShown{.begins = 3000, .ends = 89400, .node = spot.where});
}
const Offence failed_handshake{&certificates_renewed, "handshake", write_failed_handshake};

void write_told_twice(Timeline& run, const Spot& spot) {
  run.add(0s, scheduler, sound(here));
  for (int count = 0; count < 2; ++count) {
    run.add(spot.at, "Pod/kube-scheduler-5d4f9c-x7k2p", KubernetesEvent{.reason = "CheckpointActivated", .source = "pod-checkpointer"});
  }
}
const Offence told_twice{&checkpoints_follow, "two_checkpointers", write_told_twice};

void write_lease_kept(Timeline& run, const Spot& spot) {
  const Interval time = spot.span(30s);
  run.add(time.begin, spot.where, Pivot{.temporary = 3, .ready = true});
  run.add(time.begin, "Lease/kube-system/kube-scheduler", history::ObjectSeen{.change = "added", .holder = "temporary"});
  run.add(time.end - 15s, spot.where, Pivot{.temporary = 0, .ready = true});
  run.add(time.end, "Lease/kube-system/kube-scheduler", history::ObjectSeen{.change = "modified", .holder = "own"});
}
const Offence lease_kept{&pivoted_when_ready, "lease_kept", write_lease_kept};

void bootstrap_begins_again(Timeline& run) {
  run.add(onset + 30s, here, Pivot{.ready = true});
  write_temporary(run, {onset, onset + 1min});
}

/// At the spot, just when its grace period has ended.
void write_removal(Timeline& run, const Spot& spot, const std::string& pod, const std::string& parent = "gone") {
  run.add(0s, pod, Checkpoint{.node = spot.where, .parent = "there", .copy = "active", .data = "whole"});
  run.add(spot.at - 1min, pod, Checkpoint{.node = spot.where, .parent = parent, .copy = "active", .data = "whole"});
  run.add(spot.at, pod, Checkpoint{.node = spot.where, .parent = parent, .copy = "none", .data = "none"});
}
void write_left_first(Timeline& run, const Spot& spot) {
  run.add(0s, scheduler, sound(spot.where));
  write_removal(run, spot, checkpointer);
}
const Offence left_first{&checkpoints_follow, "left_first", write_left_first};

void write_last_server(Timeline& run, const Spot& spot) { write_removal(run, spot, "kube-system/kube-apiserver-a"); }
const Offence last_server{&checkpoints_follow, "last_api_server", write_last_server};

void write_unconfirmed(Timeline& run, const Spot& spot) {
  run.add(spot.at - 30s, "api", history::Level{.healthy = 1, .wanted = 3});
  write_removal(run, spot, scheduler, "unseen");
}
const Offence unconfirmed{&checkpoints_follow, "removed_unconfirmed", write_unconfirmed};

void successor_comes(Timeline& run) {
  for (const char* parent : {"bound", "gone"}) {
    run.add(onset, checkpointer + "2", Checkpoint{.node = here, .parent = parent, .copy = "none", .data = "none"});
  }
}
void server_briefly_ready(Timeline& run) {
  run.add(onset, "kube-system/kube-apiserver-b", sound(there));
  run.add(onset + 1ms, "kube-system/kube-apiserver-b", Checkpoint{.node = there, .parent = "there", .copy = "inactive", .data = "whole"});
}
void server_returns(Timeline& run) { run.add(onset, "api", history::Level{.healthy = 2, .wanted = 3}); }

const Cases cases{
    {.waiver = "checkpointer_held_up",
     .impairment = fault_for(1min, "stop_process", {here}, "checkpointer"),
     .offence = missing,
     .until = 1min + 3s,
     .where = here,
     .elsewhere = there},
    {.waiver = "answers_doubted",
     .impairment = fault_for(1min, "mislead_checkpointer", {here}),
     .offence = removed_late,
     .until = 1min + 3s,
     .where = here,
     .elsewhere = there},
    {.waiver = "copies_went_with_disk",
     .impairment = reinstalled_in(1min),
     .offence = missing,
     .until = 1min,
     .where = here,
     .elsewhere = there},
    {.waiver = "grace_cut_by_wipe",
     .impairment = reinstalled_in(2s),
     .offence = removed_early,
     .from = -60s,
     .until = 5s,
     .where = here,
     .elsewhere = there},
    {.waiver = "node_cut_off",
     .impairment = fault_for(1min, "partition", {here}),
     .offence = left_without,
     .until = 1min + 3s,
     .where = here,
     .elsewhere = there},
    {.waiver = "port_kept",
     .impairment = fault_for(1min, "stop_process", {here}, "kube_scheduler"),
     .offence = idle,
     .until = 1min,
     .where = here,
     .elsewhere = there},
    {.waiver = "bootstrapped_again", .impairment = fault_once("reinstall_machine", control_plane), .offence = came_back, .until = 5min},
    {.waiver = "pivot_interrupted",
     .impairment = fault_for(1min, "stop_process", {here}, "skidpad_bootstrap"),
     .offence = left_leading,
     .from = -3s,
     .until = 1min + 10s},
    {.waiver = "rescue_held_up",
     .impairment = fault_for(1min, "stop_process", control_plane, "checkpointer"),
     .offence = left_lost,
     .until = 1min},
    {.waiver = "server_away",
     .impairment = fault_for(1min, "power_off", {here}),
     .offence = failed_handshake,
     .until = 1min + 310s,
     .where = here,
     .elsewhere = there},
    {.waiver = "events_heard_together", .impairment = api_away_for_a_minute, .offence = told_twice, .until = 1min + 10s},
    {.waiver = "lease_holder_hit",
     .impairment = fault_for(1min, "power_off", {here}),
     .offence = lease_kept,
     .from = std::nullopt,
     .until = 1min,
     .where = here,
     .elsewhere = there},
    {.waiver = "bootstrap_retried",
     .impairment = bootstrap_begins_again,
     .offence = left_without,
     .from = std::nullopt,
     .until = 0s,
     .where = here},
    {.waiver = "successor_heard_first",
     .impairment = successor_comes,
     .offence = left_first,
     .from = -2500ms,
     .until = 0s,
     .where = here,
     .elsewhere = there},
    {.waiver = "api_server_heard_first", .impairment = server_briefly_ready, .offence = last_server, .from = -3s, .until = 0s},
    {.waiver = "question_still_open", .impairment = server_returns, .offence = unconfirmed, .until = 3s},
    {.waiver = "events_sent_together", .impairment = server_briefly_ready, .offence = told_twice, .until = 3s},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_self_hosting
