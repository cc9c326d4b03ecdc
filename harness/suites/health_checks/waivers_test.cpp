// When each waiver of health checks excuses a violation.
#include "harness/suites/health_checks/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_health_checks {
namespace {

using namespace health_checks;

const std::string web = "shop/web", web_0 = "shop/web/web-0";

MemberSeen container(const std::string& node, const std::string& instance) {
  return {.uid = "pod", .node = node, .instance = instance, .running = true, .host_network = true};
}
MemberStatus reported(const std::string& state) {
  return {.state = state, .instance = "old", .reporters = {{"worker-1", state == "healthy" ? "up" : "down"}}};
}

void write_check(Timeline& run, const std::string& member, const std::string& node) {
  run.add(0s, checker_word, CheckerSettings{.ping = 5s, .storm = 1min});
  run.add(0s, "worker-1", HostSeen{.exists = true});
  run.add(0s, check_of(member),
          CheckSeen{.uid = "check",
                    .port = 80,
                    .strategy = "recreate",
                    .interval = 2s,
                    .timeout = 2s,
                    .healthy_threshold = 2,
                    .unhealthy_threshold = 3});
  run.add(0s, member, container(node, "old"));
  run.add(0s, member, reported("healthy"));
}

/// The old container ends at once, and the new one runs at the end of the time.
void write_replacement(Timeline& run, const std::string& member, Interval time) {
  run.add(time.begin, member, reported("unhealthy"));
  run.add(time.begin, check_of(member), CheckStatus{.replacement = {{1, member_of(member), "old", "restart", "removing"}}});
  run.add(time.begin, member, MemberSeen{.uid = "pod", .instance = "old"});
  run.add(time.end, member, container("", "new"));
}

void write_unnoticed(Timeline& run, const Spot& spot) {
  write_check(run, web_0, "worker-1");
  run.add(spot.over(10s).begin, web_0, ProbeAnswer{.result = "refused"});
  run.add(spot.over(10s).end, web_0, ProbeAnswer{.result = "ok"});
}
void write_kill(Timeline& run, const Spot& spot) {
  write_check(run, web_0, spot.where);
  run.add(spot.at, web_0, MemberSeen{.uid = "pod", .node = spot.where, .instance = "new", .killed = "old"});
}
void write_audited_kill(Timeline& run, const Spot& spot) {
  write_kill(run, spot);
  run.add(spot.at, web, AuditLineSeen{.reason = "Removing", .line = "removing web-0 (replacement 1)", .age = 5s});
}
/// The spot names the reason.
void write_endless_recovery(Timeline& run, const Spot& spot) {
  write_check(run, web_0, "worker-1");
  run.add(0s, web_0, MemberSeen{.uid = "pod", .instance = "old", .may_recover = true});
  run.add(0s, web_0, ProbeAnswer{.result = "ok"});
  run.add(spot.over(10min + 4s).begin, web_0, MemberStatus{.state = "initializing", .instance = "old", .recovery = spot.where});
  run.add(spot.over(10min + 4s).end, web_0, reported("healthy"));
}
void write_unexplained_in_system(Timeline& run, const Spot& spot) {
  write_check(run, spot.where, "control-plane-3");
  write_replacement(run, spot.where, {spot.span(1s).end, spot.span(1s).end});
}
void write_unexplained(Timeline& run, const Spot& spot) {
  write_check(run, web_0, spot.where);
  write_replacement(run, web_0, {spot.span(1s).end, spot.span(1s).end});
}
void write_shot_in_recovery(Timeline& run, const Spot& spot) {
  write_unexplained(run, spot);
  MemberStatus recovering = reported("unhealthy");
  recovering.recovery = "it is an etcd learner";
  run.add(spot.span(1s).end, web_0, recovering);
  run.add(0s, web_0, ProbeAnswer{.result = "refused"});
}
void write_late_start(Timeline& run, const Spot& spot) {
  write_check(run, spot.where, "worker-1");
  write_replacement(run, spot.where, spot.over(4s));
}

const Offence unnoticed{&guarantee::health_states_true, "unnoticed", write_unnoticed};
const Offence killed{&guarantee::healthy_left_alone, "killed", write_kill};
const Offence unexplained{&guarantee::healthy_left_alone, "unexplained", write_unexplained};
const Offence unexplained_in_system{&guarantee::healthy_left_alone, "unexplained", write_unexplained_in_system};
const Offence order_unseen{&guarantee::healthy_left_alone, "order_unseen", write_audited_kill};
const Offence endless_recovery{&guarantee::health_states_true, "recovery_endless", write_endless_recovery};
const Offence shot_in_recovery{&guarantee::healthy_left_alone, "in_recovery", write_shot_in_recovery};
const Offence late_start{&guarantee::unhealthy_replaced, "not_running", write_late_start};

void exchange_api_server(Timeline& run) {
  run.add(onset, "Pod/kube-apiserver-control-plane-1", history::KubernetesEvent{.reason = "Killing"});
}
void hand_over_in_drain(Timeline& run) {
  run.inject(onset, onset + 1min, "drain_node", {"worker-2"});
  for (const Duration time : {Duration::zero(), onset + 15s}) {
    run.add(time, "Lease/kube-system/health-checker",
            history::ObjectSeen{.change = "modified", .layer = "controllers", .holder = check::describe(time)});
  }
}
void take_etcd_away(Timeline& run) {
  run.inject(onset, onset + 1min, "stop_process", {"control-plane-1", "control-plane-2"}, "etcd");
  write_outage(run, {onset, onset + 1min}, "etcd");
}
void end_for_the_third_time(Timeline& run) { run.add(onset, web_0, MemberSeen{.uid = "pod", .instance = "old", .restarts = 2}); }

const Cases cases{
    {.waiver = "health_checker_waits",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "health_checker"),
     .offence = unnoticed,
     .until = 1min + 45s},
    {.waiver = "health_checker_waits", .impairment = exchange_api_server, .offence = unnoticed, .until = 45s},
    {.waiver = "health_checker_starts", .impairment = hand_over_in_drain, .offence = unnoticed, .until = 15s},
    {.waiver = "health_steps_unseen",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "kube_apiserver"),
     .offence = order_unseen,
     .until = 1min + 30s},
    {.waiver = "health_views_differ", .impairment = fault_for(1min, "partition", {"worker-2"}), .offence = unnoticed, .until = 2min + 20s},
    {.waiver = "checked_member_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = killed,
     .until = 2min,
     .elsewhere = "worker-2"},
    {.waiver = "checked_member_taken",
     .impairment = fault_for(1s, "kill_process", {"worker-1"}, "workload"),
     .offence = killed,
     .until = 11s,
     .elsewhere = "worker-2"},
    {.waiver = "hidden_member_hit",
     .impairment = fault_for(1min, "stop_process", {"worker-1"}, "kubelet"),
     .offence = unexplained,
     .until = 3min,
     .elsewhere = "worker-2"},
    {.waiver = "hidden_member_hit",
     .impairment = take_etcd_away,
     .offence = unexplained_in_system,
     .until = 3min,
     .where = "kube-system/all/kube-scheduler-a",
     .elsewhere = "kube-system/all/kube-proxy-a"},
    {.waiver = "member_recovery_held_up",
     .impairment = fault_for(1min, "power_off", {"worker-2"}),
     .offence = endless_recovery,
     .until = 1min,
     .where = "it is an etcd learner",
     .elsewhere = "its node is being rebooted"},
    {.waiver = "health_deadlines_misdated",
     .impairment = fault_for(1min, "clock_jump", {"control-plane-1"}),
     .offence = shot_in_recovery,
     .until = 1min},
    {.waiver = "kubelet_backs_off",
     .impairment = end_for_the_third_time,
     .offence = late_start,
     .from = std::nullopt,
     .until = 20s,
     .where = web_0,
     .elsewhere = "shop/web/web-1"},
};

}  // namespace

}  // namespace skidpad::suites::waiver_cases::of_health_checks
