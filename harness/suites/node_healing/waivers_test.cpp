// When and where each waiver of node healing excuses a violation.
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_node_healing {
namespace {

using namespace node_healing::guarantee;
using history::KubernetesEvent;
using history::RemediationStep;

void write_replacement(Timeline& run, Interval time, const std::string& worker) {
  run.add(time.begin, worker, RemediationStep{.state = "started"});
  run.add(time.end, "Node/" + worker, KubernetesEvent{.reason = "MachineCreated"});
  run.add(time.end, worker, RemediationStep{.state = "finished"});
}

void replaced_in_a_minute(Timeline& run) { write_replacement(run, {onset, onset + 1min}, "worker-1"); }

void node_deleted_for_a_minute(Timeline& run) {
  run.inject(onset, std::nullopt, "delete_node", {"worker-1"});
  run.node(onset + 1min, "worker-1", true, "added");
}

void worker_joins_after_a_minute(Timeline& run) {
  run.inject(onset, std::nullopt, "add_worker", {});
  run.node(onset + 1min, "worker-3", true, "added");
}

const Offence late_order{&healer_persistent, "no_order",
                         [](Timeline& run, const Spot& spot) { write_replacement(run, spot.over(90s), spot.where); }};

void write_given_up_early(Timeline& run, const Spot& spot) {
  run.add(spot.span(10s).begin, spot.where, RemediationStep{.state = "started"});
  run.add(spot.span(10s).end, spot.where, RemediationStep{.state = "failed", .reason = "The new machine has not become Ready within 10m"});
}
const Offence given_up_early{&healer_patient, "given_up_early", write_given_up_early};

void write_replaced_too_soon(Timeline& run, const Spot& spot) {
  run.node(spot.at - 1min, spot.where, false);
  run.add(spot.at, spot.where, RemediationStep{.state = "started"});
}
const Offence replaced_too_soon{&healer_patient, "too_soon", write_replaced_too_soon};

void write_not_cordoned(Timeline& run, const Spot& spot) {
  run.add(spot.at - 1s, spot.where, RemediationStep{.state = "started"});
  run.node(spot.at, spot.where, false, "deleted");
}
const Offence not_cordoned{&replaced_nodes_cleared, "not_cordoned", write_not_cordoned};

void write_not_drained(Timeline& run, const Spot& spot) {
  run.node(0s, spot.where, true, "added");
  run.pod(0s, "web-1", spot.where);
  run.add(spot.span(10s).begin, spot.where, RemediationStep{.state = "started"});
  run.node(spot.span(10s).end, spot.where, false);
}
const Offence not_drained{&drained_before_replaced, "not_drained", write_not_drained};

void write_unlabelled(Timeline& run, const Spot& spot) {
  run.add(spot.at, "", node_healing::Machines{.wanted = 1, .machines = {spot.where}, .nodes = {spot.where}, .unlabelled = {spot.where}});
}
const Offence unlabelled{&machines_match_nodes, "unlabelled", write_unlabelled};

/// Of three workers two are there, or all.
void write_wrong_gauge(Timeline& run, const Spot& spot) {
  for (const char* const worker : {"worker-1", "worker-2"}) run.node(0s, worker, true, "added");
  for (const Duration time : {Duration::zero(), spot.span(25s).end}) run.sample(time, "controller_node_healer_is_leader", 1);
  run.sample(spot.span(25s).end, "controller_node_healer_unhealthy_nodes", 2);
}
const Offence wrong_gauge{&healer_metrics_exact, "gauge", write_wrong_gauge};

/// The spot says how many.
void write_machines_ordered(Timeline& run, const Spot& spot) {
  run.add(spot.at, "", core::MachineRequests{.requests = {{.machine = "worker-4", .verb = "create", .tries = std::stoi(spot.where)}}});
}
const Offence machines_ordered{&core::guarantee::machine_requests_bounded, "too_many", write_machines_ordered};

void write_moved_twice(Timeline& run, const Spot& spot) {
  run.node(0s, spot.where, true, "added");
  for (const char* const pod : {"web-5d4f9c-x7k2p", "web-5d4f9c-b8m4q"}) {
    run.pod(spot.at, pod, spot.where);
    run.pod(spot.at, pod, spot.where, "deleted");
  }
}
const Offence moved_twice{&moves_bounded, "once_more", write_moved_twice};

const Cases cases{
    {.waiver = "healer_held_up",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "node_healer"),
     .offence = late_order,
     .until = 1min + 15s},
    {.waiver = "healer_held_up",
     .impairment = fault_for(10min, "disturb_calls", {"control-plane-1"}, "node_healer"),
     .offence = late_order,
     .until = 10min + 465s},
    {.waiver = "provider_away", .impairment = fault_for(1min, "machines_unlisted", {}), .offence = late_order, .until = 1min + 90s},
    {.waiver = "healer_lost_track",
     .impairment = fault_for(1min, "stop_process", {"control-plane-1"}, "node_healer"),
     .offence = given_up_early,
     .until = 1min + 15s},
    {.waiver = "machine_known_gone",
     .impairment = fault_once("destroy_machine", {"worker-1"}),
     .offence = replaced_too_soon,
     .elsewhere = "worker-2"},
    {.waiver = "deleted_by_fault",
     .impairment = node_deleted_for_a_minute,
     .offence = not_cordoned,
     .until = 1min,
     .elsewhere = "worker-2"},
    {.waiver = "silenced_while_drained",
     .impairment = fault_for(1min, "power_off", {"worker-1"}),
     .offence = not_drained,
     .until = 1min + 60s,
     .elsewhere = "worker-2"},
    {.waiver = "labels_went_with_node",
     .impairment = fault_once("delete_node", {"worker-1"}),
     .offence = unlabelled,
     .elsewhere = "worker-1-r1"},
    {.waiver = "worker_replaced",
     .impairment = replaced_in_a_minute,
     .offence = node_outage,
     .from = -3s,
     .until = 1min,
     .elsewhere = "worker-2"},
    {.waiver = "healer_has_work",
     .impairment = replaced_in_a_minute,
     .offence = restless,
     .until = 1min,
     .where = "node-healer",
     .elsewhere = "etcd-operator"},
    {.waiver = "machine_not_joined", .impairment = worker_joins_after_a_minute, .offence = wrong_gauge, .until = 1min + 40s},
    {.waiver = "machine_not_joined", .impairment = fault_once("add_worker", {}), .offence = wrong_gauge, .until = 60min + 40s},
    {.waiver = "worker_ordered", .impairment = fault_once("add_worker", {}), .offence = machines_ordered, .where = "7", .elsewhere = "8"},
    {.waiver = "pods_restored", .impairment = fault_once("reinstall_machine", control_plane), .offence = moved_twice, .until = 10min},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_node_healing
