// What the guarantees of health checks must notice in a record that had passed.
#include "harness/suites/health_checks/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::health_checks::edits_test {
namespace {

using namespace edits;
using namespace guarantee;

/// Its first pod alone fails, and the check has a quorum.
void shorten(scenario::Scenario& wanted) {
  wanted.faults.resize(1);
  wanted.expect.objects.clear();
}
void add_quorum(Editor& e) {
  e.change<CheckSeen>([](auto& spec) { spec.strategy = "recreateOnQuorum"; });
}
const Base recreated{
    .scenarios = {"health-recreate"}, .hold = 60s, .asks = {&bad_health_input_refused}, .adapt = shorten, .amend = add_quorum};

const std::string web = "default/web", broken = web + "/web-0", other = web + "/web-1";

Duration order_time(Editor& e) {
  return e.first<CheckStatus>([](const auto& status) { return status.replacement.has_value(); }).time;
}
void fail_probes_of(Editor& e, const std::string& subject, Interval time) {
  e.add(time.begin, subject, ProbeAnswer{.result = "refused"});
  e.add(time.end, subject, ProbeAnswer{.result = "ok"});
}
void call_unhealthy(MemberStatus& status) {
  status.state = "unhealthy";
  for (auto& [host, vote] : status.reporters) vote = "down";
}
Duration kill_as_api_server_stops(Editor& e) {
  const Interval time = e.recovered(20s);
  e.add(time.begin, "Pod/kube-apiserver-control-plane-1", KubernetesEvent{.reason = "Killing"});
  e.change_during<MemberSeen>(other, {time.end - 1s, time.end}, [](auto& member) { member.killed = member.instance; });
  return time.end - 1s;
}
void add_agents_removal(Editor& e, Duration time) {
  e.add(time, web, AuditLineSeen{.reason = "Removing", .line = "removing web-1 (container, while the API was away)", .by_agent = true});
}

EDIT(health_reporters, one_is_missing, recreated) {
  e.change_during<MemberStatus>(other, e.calm(11s), [](auto& status) { status.reporters.erase("control-plane-1"); });
}
EDIT(health_reporters, there_are_four, recreated) {
  e.change_during<MemberStatus>(other, e.calm(1s), [](auto& status) { status.reporters["worker-9"] = "up"; });
}
EDIT(health_reporters, a_skipped_host_reports, recreated) {
  e.change_during<HostSeen>("worker-1", e.calm(5s), [](auto& host) { host.skipped = true; });
}
EDIT(health_reporters, a_silent_one_is_kept, recreated) { fail_probes_of(e, "worker-1", e.calm(11s)); }

EDIT(health_states_true, a_failure_goes_unnoticed, recreated) { fail_probes_of(e, other, e.calm(11s)); }
EDIT(health_states_true, the_unhealthy_threshold_is_ignored, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.unhealthy_threshold = 5; });
}
EDIT(health_states_true, the_healthy_threshold_is_ignored, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.healthy_threshold = 5; });
}
EDIT(health_states_true, the_majority_wins, recreated) {
  e.change<MemberStatus>([](auto& status) {
    if (status.state == "unhealthy") status.reporters.begin()->second = "up";
  });
}
EDIT(health_states_true, the_check_is_not_degraded, recreated) {
  const Interval time = e.calm(20s);
  fail_probes_of(e, other, time);
  e.change_during<MemberStatus>(other, {time.begin + 6s, time.end + 4s}, call_unhealthy);
}
EDIT(health_states_true, a_recovery_never_ends, recreated) {
  e.change_during<MemberStatus>(other, e.calm(5s), [](auto& status) { status.recovery = "it is marked"; });
}
EDIT_EVIDENCE(health_states_true, nothing_was_probed, recreated) { e.drop<ProbeAnswer>(); }

EDIT(healthy_left_alone, the_pod_had_answered, recreated) {
  e.change<ProbeAnswer>([](auto& answer) { answer.result = "ok"; });
}
EDIT(healthy_left_alone, agents_recreate_a_pod_that_is_out_of_sight, recreated) {
  const Interval time = e.recovered(20s);
  e.add(time.begin, other, ProbeAnswer{});
  add_agents_removal(e, time.end);
}
EDIT(healthy_left_alone, the_strategy_is_none, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.strategy = "none"; });
}
EDIT(healthy_left_alone, the_pod_is_recovering, recreated) {
  e.change<MemberSeen>([](auto& member) { member.marked = true; });
}
EDIT(healthy_left_alone, agents_recreate_a_working_pod, recreated) { add_agents_removal(e, e.recovered().begin); }
EDIT(healthy_left_alone, a_container_is_killed_in_silence, recreated) {
  e.change_during<MemberSeen>(other, e.calm(1s), [](auto& member) { member.killed = member.instance; });
}
EDIT(healthy_left_alone, a_kill_without_the_api_is_never_audited, recreated) {
  const Duration time = kill_as_api_server_stops(e);
  fail_probes_of(e, other, {time - 15s, time});
}
EDIT(healthy_left_alone, a_kill_without_the_api_hits_a_working_pod, recreated) {
  e.add(kill_as_api_server_stops(e), web, AuditLineSeen{.reason = "Removing", .line = "removing web-1 (replacement 2)"});
}

EDIT(unhealthy_replaced, nothing_is_done, recreated) { e.change_during<MemberStatus>(other, e.calm(8s), call_unhealthy); }
EDIT(unhealthy_replaced, the_order_takes_long, recreated) { e.stall(order_time(e), 5s); }
EDIT(unhealthy_replaced, the_address_changes, recreated) {
  e.change<MemberSeen>(from(order_time(e)), [](auto& member) { member.address = "10.240.9.9"; });
}

EDIT(health_quorum_kept, the_scale_is_larger, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.scale = 4; });
}
EDIT(health_quorum_kept, another_member_had_failed_unnoticed, recreated) {
  fail_probes_of(e, other, {order_time(e) - 3s, order_time(e) + 1s});
}
EDIT(health_quorum_kept, the_next_does_not_wait, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.quorum = 1; });
  e.drop<ProbeAnswer>([time = order_time(e)](const auto& answer) { return answer.subject == broken && answer.time > time; });
  add_agents_removal(e, order_time(e) + 1s);
}

EDIT(replacements_limited, six_come_in_a_row, recreated) {
  for (int count = 1; count <= 5; ++count) add_agents_removal(e, order_time(e) + count * 5s);
}

EDIT(replacements_audited, a_line_is_missing, recreated) {
  e.drop<AuditLineSeen>([reason = e.any<AuditLineSeen>().reason](const auto& seen) { return seen.reason == reason; });
}
EDIT(replacements_audited, a_counter_is_wrong, recreated) {
  e.change<AuditLineSeen>([](auto& seen) { seen.line.insert(seen.line.find(", Bad"), "0"); });
}

EDIT(host_loss_noticed, a_silent_host_stays_active, recreated) { fail_probes_of(e, "worker-1", e.calm(35s)); }
EDIT(host_loss_noticed, four_pings_are_enough, recreated) {
  const Interval time = e.recovered(20s);
  fail_probes_of(e, "worker-1", time);
  e.add(time.end, "Node/worker-1", KubernetesEvent{.reason = "HostReconnecting", .source = "health-checker"});
}
EDIT(host_loss_noticed, a_host_is_removed_unasked, recreated) {
  e.add(e.calm().begin, "Node/worker-1", KubernetesEvent{.reason = "HostRemoved", .source = "health-checker"});
}

EDIT(bad_health_input_refused, a_spec_is_accepted, recreated) {
  e.change_one(e.any<BadSpecTried>(), [](auto& tried) { tried.outcome = "accepted"; });
}
EDIT(bad_health_input_refused, the_quorum_is_above_the_scale, recreated) {
  e.change<CheckSeen>([](auto& spec) { spec.quorum = 4; });
}
EDIT(bad_health_input_refused, an_annotation_gets_no_event, recreated) {
  e.add(e.calm().begin, "default/web-1", AnnotationsSeen{.invalid = "port"});
}
EDIT(bad_health_input_refused, a_replay_gets_no_event, recreated) {
  e.add(e.calm().begin, "worker-1", HostSeen{.exists = true, .false_reports = "replayed"});
  e.add(e.calm().begin, "worker-1", ProbeAnswer{.result = "error"});
}

}  // namespace

}  // namespace skidpad::suites::health_checks::edits_test
