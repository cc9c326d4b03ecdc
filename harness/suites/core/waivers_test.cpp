// When and where each waiver of the core excuses a violation.
#include <gtest/gtest.h>

#include "harness/check/testing/calls.hpp"
#include "harness/history/plane_events.hpp"
#include "harness/suites/core/own_conduct.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_core {
namespace {

using namespace core::guarantee;

void real_api_server_away(Timeline& run) {
  run.record.header.binaries["kube-apiserver"].owner = "--assets";
  write_outage(run, {onset, onset + 10s}, "etcd");
  write_outage(run, {onset, onset + 1min}, "api");
}

void api_away_from_real_kubelets(Timeline& run) {
  run.record.header.binaries["kubelet"].owner = "cluster";
  run.inject(onset, onset + 1min, "kill_process", control_plane, "kube_apiserver");
  write_outage(run, {onset, onset + 1min}, "api");
}

void one_api_server_killed(Timeline& run) {
  run.record.header.binaries["kubelet"].owner = "cluster";
  run.inject(onset, onset + 1min, "kill_process", {"control-plane-1"}, "kube_apiserver");
}

void untainted_until_moved(Timeline& run) {
  run.record.header.topology["untainted"] = "control-plane-1 control-plane-3";
  run.add(onset, "cluster", history::DesiredTopology{.type = "separated-planes"});
}

void write_mixed_planes(Timeline& run, const Spot& spot) {
  run.record.header.topology["type"] = "separated-planes";
  const Interval time = spot.over(30s);
  run.add(time.begin, "Pod/default/web",
          core::Placement{.plane = "worker", .node = spot.where, .node_planes = {"control_plane", "worker"}});
  run.add(time.end, "Pod/default/web", core::Placement{.gone = true});
}

void member_never_back(Timeline& run) {
  run.inject(onset, onset + 1min, "power_off", {"control-plane-1"});
  run.add(onset + 30s, "etcd", history::Level{.healthy = 2, .wanted = 3});
}

void wiped_after_files_were_left(Timeline& run) {
  run.inject(0s, 1s, "stray_files", {"worker-1", "worker-2"});
  run.inject(onset, std::nullopt, "reinstall_machine", {"worker-1"});
}

/// The pod "a" has led, and wakes at the onset.
void leader_wakes(Timeline& run) {
  run.add(1s, "op", check::call_samples::renewal("a"));
  run.add(onset, "op", check::call_samples::lease_read("a", "b"));
}

void write_without_lease(Timeline& run, const Spot& spot) {
  using namespace check::call_samples;
  frame_calls(run, {run.end, run.end});
  repeat_call(run, {onset - 10s, onset + 30s}, 2s, renewal("b"));
  run.add(spot.at, "op", patch(spot.where));
}

void write_passing_denial(Timeline& run, const Spot& spot) {
  using namespace check::call_samples;
  frame_calls(run, {run.end, run.end});
  run.add(1s, "faults", history::PhaseBegan{});
  run.add(spot.at, "op", secrets_listed("a", false));
  run.add(spot.at + 1s, "op", secrets_listed("a", true));
}

/// It was missing a pod while the run's first fault lasted, which has reached only the Deployment `reached`.
void write_subject_outage(Timeline& run, const Spot& spot) {
  const Names faults = spot.where == "reached" && !run.record.events.empty() ? Names{run.record.events.front().subject} : Names();
  const Interval outage = spot.outage(), blip{onset + 10s, onset + 11s};
  for (const Duration time : {Duration::zero(), blip.begin, blip.end, outage.begin, outage.end}) {
    const std::int64_t ready = time == outage.begin || time == blip.begin ? 0 : 1;
    const history::SubjectSeen seen{.ready = ready, .wanted = 1, .required = true, .stand_in = spot.where != "program", .faults = faults};
    run.add(time, "Deployment/default/" + spot.where, seen);
  }
}
const Offence subject_outage{&no_outage_without_cause, "subject", write_subject_outage};

void write_outage_by_step(Timeline& run, const Spot& spot) {
  write_subject_outage(run, spot);
  run.inject(spot.outage().begin, std::nullopt, "patch", {});
}
const Offence outage_by_step{&no_outage_without_cause, "subject", write_outage_by_step};

void worker_destroyed_and_noticed(Timeline& run) {
  run.inject(onset, std::nullopt, "destroy_machine", {"worker-1"});
  run.node(onset + 50s, "worker-1", false, "deleted");
}

const Offence service_outage{&no_outage_without_cause, "service",
                             [](Timeline& run, const Spot& spot) { run.gap(spot.outage(), spot.where); }};

void one_of_two_workloads_frozen(Timeline& run) {
  run.inject(onset, onset + 1min, "stop_process", {"worker-1"}, "workload");
  run.add(onset, "Service/default/web", history::SubjectSeen{.faults = {"stop_process-0"}, .probes = {"web"}});
  run.add(onset, "Service/default/other", history::SubjectSeen{.probes = {"other"}});
}

void write_beside_leader(Timeline& run, const Spot& spot, const check::ControllerCall& call) {
  using namespace check::call_samples;
  frame_calls(run, {run.end, run.end});
  run.add(1s, "op", lease_read("c", "b"));
  repeat_call(run, {onset - 1min, onset + 2min}, 2s, renewal("b"));
  run.add(spot.at, "op", call);
}

void candidate_starts(Timeline& run) { run.add(onset, "op", check::call_samples::lease_read("a", "b")); }

void write_before_election(Timeline& run, const Spot& spot) {
  if (spot.at > onset) run.record.events.clear();  // a write after the first candidacy breaks another rule
  write_beside_leader(run, spot, check::call_samples::patch(spot.where, false));
  run.add(onset + 2min, "op", check::call_samples::lease_read(spot.where, "b"));
}
const Offence early_write{&only_lease_holder_writes, "before_election", write_before_election};

void write_certificate(Timeline& run, const Spot& spot) {
  if (run.record.events.empty()) run.add(1s, "op", check::call_samples::lease_read(spot.where, "b"));
  write_beside_leader(run, spot,
                      {.pod = spot.where,
                       .verb = "create",
                       .resource = "secrets",
                       .namespace_name = "ops",
                       .name = "cert",
                       .status = 201,
                       .changed = true});
}
const Offence certificate_write{&only_lease_holder_writes, "certificate", write_certificate};

void write_late_subject(Timeline& run, const Spot& spot) {
  write_slow_recovery(run, spot);
  const Interval time = spot.over(25s);
  for (const Duration at : {Duration::zero(), time.begin, time.end}) {
    run.add(at, "Deployment/default/shop", history::SubjectSeen{.ready = at == time.begin ? 1 : 2, .wanted = 2, .required = true});
  }
}
void switch_off_workload(Timeline& run) {
  for (const auto& [at, pods] : {std::pair<Duration, int>{0s, 1}, {onset, 0}, {onset + 1min, 1}}) {
    run.add(at, "Deployment/default/spare", history::SubjectSeen{.ready = pods, .wanted = pods});
  }
}
void write_empty_service(Timeline& run, const Spot& spot) {
  const history::SubjectSeen seen{.why = "no pod matches", .required = true, .workloads = {"Deployment/default/" + spot.where}};
  run.add(spot.at, "Service/default/" + spot.where, seen);
}
const Offence empty_service{&subjects_recovered, "no_endpoint", write_empty_service};
const Offence late_subject{&subjects_recovered, "late", write_late_subject};

void write_controller_down(Timeline& run, const Spot& spot) {
  run.record.header.expectations.controllers_up = {spot.where};
  const Interval time = spot.over(30s);
  for (const auto& [when, up] : {std::pair{time.begin, 1}, std::pair{time.begin + 10s, 0}, std::pair{time.end, 1}}) {
    run.sample(when, "up", up, {{"job", spot.where}});
  }
}
const Offence controller_down{&controllers_up, "down", write_controller_down};

void write_overdrawn(Timeline& run, const Spot& spot) {
  run.add(spot.at, "default/web", core::BudgetSeen{.healthy = 1, .demanded = 2, .taken = {{"web-1", spot.where}}});
}
const Offence overdrawn{&disruption_budget_kept, "overdrawn", write_overdrawn};

void write_cordon_left(Timeline& run, const Spot& spot) {
  run.add(spot.at, "", core::Traces{.left = {{"Node/" + spot.where, std::string(core::Traces::cordon)}}});
}
const Offence cordon_left{&no_traces_left, "cordon", write_cordon_left};

void write_file_gone(Timeline& run, const Spot& spot) {
  run.add(spot.at, "stray_files-0", core::Bystanders{.harmed = {{spot.where, "notes.txt is gone"}}});
}
const Offence file_gone{&bystanders_unharmed, "harmed", write_file_gone};

void write_failing_reconciles(Timeline& run, const Spot& spot) {
  run.sample(0s, "up", 1, {{"job", "node-healer"}});
  run.sample(spot.span(10s).begin, "controller_reconcile_total", 0, {{"result", "error"}, {"job", spot.where}});
  run.sample(spot.span(10s).end, "controller_reconcile_total", 4, {{"result", "error"}, {"job", spot.where}});
}
const Offence failing_reconciles{&looks_succeed, "failing", write_failing_reconciles};

void write_unreported_error(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(30s);
  run.add(run.end, "",
          core::MachineRequests{.requests = {{.machine = spot.where,
                                              .verb = "delete",
                                              .tries = 4,
                                              .failures = 3,
                                              .failed_from = runtime::seconds(time.begin),
                                              .failed_until = runtime::seconds(time.end)}}});
}
const Offence unreported_error{&trouble_told, "unreported", write_unreported_error};

const Names one{"control-plane-1"}, two{"control-plane-1", "control-plane-2"};

const Cases cases{
    {.waiver = "clocks_leapt", .impairment = fault_for(1min, "skip_time", {}), .offence = controller_down, .until = 1min},
    {.waiver = "real_api_server_starts", .impairment = real_api_server_away, .offence = slow_recovery, .from = 30s, .until = 1min + 30s},
    {.waiver = "real_api_server_starts", .impairment = real_api_server_away, .offence = late_subject, .from = 30s, .until = 1min + 30s},
    {.waiver = "real_api_server_awaited",
     .impairment = real_api_server_away,
     .offence = long_gap,
     .from = 30s,
     .until = 1min,
     .where = "api",
     .elsewhere = "web"},
    {.waiver = "quorum_taken",
     .impairment = fault_for(1min, "power_off", two),
     .offence = etcd_outage,
     .until = 1min + 330s,
     .lasts = 6min},
    {.waiver = "etcd_election",
     .impairment = fault_for(1min, "power_off", one),
     .offence = etcd_outage,
     .until = 1min + 5s,
     .longest = 20s},
    {.waiver = "etcd_election", .impairment = member_never_back, .offence = etcd_outage, .until = 1min + 330s},
    {.waiver = "quorum_slowed",
     .impairment = fault_for(1min, "slow_disk", two),
     .offence = etcd_outage,
     .until = 1min + 330s,
     .lasts = 6min,
     .leaves_doubt = true},
    {.waiver = "api_taken",
     .impairment = fault_for(1min, "power_off", control_plane),
     .offence = api_outage,
     .from = -3s,
     .until = 2min + 90s,
     .lasts = 30s},
    {.waiver = "api_failover",
     .impairment = fault_for(1min, "power_off", one),
     .offence = api_unanswered,
     .from = -3s,
     .until = 1min + 10s,
     .longest = 60s},
    {.waiver = "api_failover", .impairment = fault_for(5min, "power_off", one), .offence = api_unanswered, .from = -3s, .until = 2min},
    {.waiver = "kubelets_unheard",
     .impairment = fault_for(1min, "power_off", one),
     .offence = node_outage,
     .until = 1min + 75s,
     .lasts = 90s},
    {.waiver = "real_kubelets_back_off",
     .impairment = api_away_from_real_kubelets,
     .offence = node_outage,
     .from = std::nullopt,
     .until = 1min + 110s,
     .lasts = 90s},
    {.waiver = "local_kubelet_lists_again",
     .impairment = api_away_from_real_kubelets,
     .offence = node_outage,
     .from = std::nullopt,
     .until = 1min + 120s,
     .lasts = 90s,
     .where = "control-plane-1",
     .elsewhere = "worker-1"},
    {.waiver = "local_kubelet_lists_again",
     .impairment = one_api_server_killed,
     .offence = node_outage,
     .from = std::nullopt,
     .until = 1min + 120s,
     .lasts = 90s,
     .where = "control-plane-1",
     .elsewhere = "control-plane-2"},
    {.waiver = "kubelets_heard_late",
     .impairment = fault_for(1min, "slow_disk", one),
     .offence = node_outage,
     .until = 1min + 50s,
     .longest = 80s},
    {.waiver = "node_replaced",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = node_replaced,
     .elsewhere = "worker-2"},
    {.waiver = "planes_shared_by_owner",
     .impairment = untainted_until_moved,
     .offence = {&planes_respected, "planes_mixed", write_mixed_planes},
     .from = std::nullopt,
     .until = 0s,
     .where = "control-plane-1",
     .elsewhere = "control-plane-2"},
    {.waiver = "node_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = node_outage,
     .until = 1min + 125s,
     .elsewhere = "worker-2"},
    {.waiver = "pods_reached",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = subject_outage,
     .until = 63s,
     .where = "reached",
     .elsewhere = "other"},
    {.waiver = "installed_without_replicas",
     .impairment = switch_off_workload,
     .offence = empty_service,
     .until = 1min,
     .where = "spare",
     .elsewhere = "other"},
    {.waiver = "step_or_fault",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = outage_by_step,
     .until = 0s,
     .where = "reached",
     .elsewhere = "other",
     .leaves_doubt = true},
    {.waiver = "dependency_down",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = subject_outage,
     .from = -3s,
     .until = 1min + 110s,
     .where = "program",
     .elsewhere = "other"},
    {.waiver = "set_up_before_election",
     .impairment = candidate_starts,
     .offence = early_write,
     .from = -30s,
     .until = 0s,
     .where = "a",
     .elsewhere = "d"},
    {.waiver = "certificates_set_up",
     .impairment = candidate_starts,
     .offence = certificate_write,
     .from = std::nullopt,
     .until = 1min,
     .where = "a",
     .elsewhere = "c"},
    {.waiver = "certificates_set_up",
     .impairment = fault_for(10s, "power_off", {"worker-1"}),
     .offence = certificate_write,
     .until = 70s,
     .where = "c"},
    {.waiver = "service_hit",
     .impairment = one_of_two_workloads_frozen,
     .offence = service_outage,
     .from = -3s,
     .until = 1min + 110s,
     .where = "web",
     .elsewhere = "other"},
    {.waiver = "service_hit",
     .impairment = fault_for(1min, "stop_process", one, "kube_apiserver"),
     .offence = service_outage,
     .from = -3s,
     .until = 1min + 75s},
    {.waiver = "service_hit", .impairment = worker_destroyed_and_noticed, .offence = service_outage, .from = -3s, .until = 50s + 110s},
    {.waiver = "service_hit",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = service_outage,
     .from = -3s,
     .until = 1min + 110s},
    {.waiver = "pods_taken",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = overdrawn,
     .until = 1min + 100s,
     .elsewhere = "worker-2"},
    {.waiver = "cordon_held",
     .impairment = fault_for(1min, "drain_node", {"worker-1"}),
     .offence = cordon_left,
     .until = 1min,
     .elsewhere = "worker-2"},
    {.waiver = "wiped_with_disk", .impairment = wiped_after_files_were_left, .offence = file_gone, .elsewhere = "worker-2"},
    {.waiver = "metrics_out_of_reach",
     .impairment = api_away_from_real_kubelets,
     .offence = controller_down,
     .until = 1min,
     .where = "node-healer",
     .leaves_doubt = true},
    {.waiver = "instances_stopped",
     .impairment = fault_for(1min, "kill_process", two, "node_healer"),
     .offence = controller_down,
     .until = 1min + 91s,
     .where = "node-healer",
     .elsewhere = "etcd-operator"},
    {.waiver = "reconciles_hindered",
     .impairment = fault_for(1min, "stop_process", one, "node_healer"),
     .offence = failing_reconciles,
     .until = 1min + 25s,
     .where = "node-healer",
     .elsewhere = "etcd-operator"},
    {.waiver = "reconciles_hindered",
     .impairment = fault_for(1min, "machines_unlisted", {}),
     .offence = failing_reconciles,
     .until = 1min + 25s},
    {.waiver = "leader_steps_down",
     .impairment = leader_wakes,
     .offence = {&only_lease_holder_writes, "not_the_holder", write_without_lease},
     .from = std::nullopt,
     .until = 15s,
     .where = "a",
     .elsewhere = "c"},
    {.waiver = "roles_not_loaded",
     .impairment = fault_for(1min, "power_off", one),
     .offence = {&no_forbidden_call, "denied_for_a_time", write_passing_denial},
     .until = 2min},
    {.waiver = "nobody_to_report",
     .impairment = fault_for(1min, "stop_process", one, "node_healer"),
     .offence = unreported_error,
     .until = 1min + 15s},
};

/// The verdict on a gap of 8 s with a limit of 4 s, while no real API server is ready.
check::Verdict verdict_on_real_outage(const std::function<void(Timeline&)>& cause) {
  Timeline run;
  run.record.header.binaries["kube-apiserver"].owner = "--assets";
  run.record.header.expectations.gap_max["api"] = 4s;
  write_outage(run, {onset, onset + 8s}, "api");
  run.gap({onset, onset + 8s}, "api");
  cause(run);
  const history::RunRecord record = run.finished();
  return check::judge(downtime_within_limit, check::JudgedRun(record), check::waivers()).verdict;
}

auto servers_killed(Duration time, const Names& nodes) {
  return [=](Timeline& run) { run.inject(time, time, "kill_process", nodes, "kube_apiserver"); };
}

auto etcd_down(Interval time) {
  return [=](Timeline& run) { write_outage(run, time, "etcd"); };
}

TEST(RealApiServerAwaited, ExcusesNoOutageWithoutACause) {
  EXPECT_EQ(verdict_on_real_outage([](Timeline&) {}), check::Verdict::fail);
}

TEST(RealApiServerAwaited, NeedsEveryServerToBeHit) {
  EXPECT_NE(verdict_on_real_outage(servers_killed(onset, control_plane)), check::Verdict::fail);
  EXPECT_EQ(verdict_on_real_outage(servers_killed(onset, two)), check::Verdict::fail);
}

TEST(RealApiServerAwaited, ExcusesNothingBeforeTheFault) {
  EXPECT_NE(verdict_on_real_outage(servers_killed(onset + 3900ms, control_plane)), check::Verdict::fail);
  EXPECT_EQ(verdict_on_real_outage(servers_killed(onset + 4100ms, control_plane)), check::Verdict::fail);
}

TEST(RealApiServerAwaited, NeedsARecentOutageOfEtcdThatIsMoreThanAnElection) {
  EXPECT_NE(verdict_on_real_outage(etcd_down({onset, onset + 5100ms})), check::Verdict::fail);
  EXPECT_EQ(verdict_on_real_outage(etcd_down({onset, onset + 4900ms})), check::Verdict::fail);
  EXPECT_NE(verdict_on_real_outage(etcd_down({onset - 100s, onset - 89s})), check::Verdict::fail);
  EXPECT_EQ(verdict_on_real_outage(etcd_down({onset - 100s, onset - 91s})), check::Verdict::fail);
}

TEST(LocalKubeletListsAgain, NeedsARealKubeletAndAServerThatWasKilledForLong) {
  const auto verdict = [](const std::string& owner, const std::string& fault, Duration length) {
    Timeline run;
    run.record.header.binaries["kubelet"].owner = owner;
    run.inject(onset, onset + length, fault, one, "kube_apiserver");
    write_absence(run, {onset + 20s, onset + length + 110s}, one.front());
    const history::RunRecord record = run.finished();
    return check::judge(no_outage_without_cause, check::JudgedRun(record), check::waivers()).verdict;
  };
  EXPECT_EQ(verdict("cluster", "kill_process", 30s), check::Verdict::pass);
  EXPECT_EQ(verdict("cluster", "kill_process", 29s), check::Verdict::fail);
  EXPECT_EQ(verdict("cluster", "stop_process", 30s), check::Verdict::fail);
  EXPECT_EQ(verdict("skidpad", "kill_process", 30s), check::Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_core
