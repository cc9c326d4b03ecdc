// What the guarantees of any cluster must notice in a record that had passed.
#include "harness/history/object_events.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::core {
namespace {

using namespace edits;
using namespace guarantee;
using history::SteadyStateLook;

const Base lost_worker{.scenarios = {"node-loss", "worker-power-loss"},
                       .hold = 60s,
                       .asks = {&linearizable, &only_writes_since_snapshot_lost, &lost_nodes_serve_nothing, &never_below_quorum,
                                &etcd_members_listed, &no_unknown_pod_runs, &controllers_settle},
                       .adapt = [](scenario::Scenario& it) {
  it.expect.decided_within = it.expect.acted_within = it.expect.converged_within = it.expect.redundancy_within = it.deadline;
  it.expect.end = {"nodes replaced: 1"};
  it.stop_when.api_down = Duration(2min);
}};
/// Four idle minutes and two harmless faults. As in a user's first scenario, nothing has a limit of its own.
const Base idle{.scenarios = {"kubelet-crash"}, .hold = 5s, .asks = {&objects_preserved}, .adapt = [](scenario::Scenario& it) {
  scenario::Fault frozen = it.faults.front();
  frozen.kind = scenario::fault_kind("stop_process"), frozen.when = "recovered", frozen.duration = Duration(5s);
  it.faults.front().at = Duration(4min);
  it.faults.push_back(frozen);
  it.blast_radius.nodes = 2;
  it.expect.recovered_within.reset(), it.expect.downtime_max.clear(), it.deadline = Duration(30min);
}};
const Base drained{.scenarios = {"drained-worker-refilled", "worker-replaced-on-request", "workers-drained-in-turn"}};
const Base name_taken{.scenarios = {"replacement-name-taken"}};

// The record and its faults.

EDIT_EVIDENCE(record_complete, the_run_is_interrupted, idle) {
  e.change<history::RunEnded>([&](auto& it) { it.outcome = e.pick(std::vector{"interrupted", "error"}); });
}
EDIT_EVIDENCE(record_complete, the_recorder_is_killed, idle) { e.drop<history::RunEnded>(); }
EDIT_EVIDENCE(faults_recorded, a_fault_is_missing, idle) {
  std::erase_if(e.record.events, [id = e.pick(e.run.faults).id](auto& event) { return event.subject == id; });
}
EDIT_EVIDENCE(faults_made, its_moment_never_comes, idle) {
  const FaultInterval& fault = e.run.faults.back();
  std::erase_if(e.record.events, [&](auto& event) { return event.subject == fault.id; });
  e.add(fault.injected, fault.id, history::FaultNotMade{.reason = "its moment never came"});
}
EDIT_EVIDENCE(faults_witnessed, no_other_witness_confirms_it, idle) {
  const std::string id = e.pick(e.run.faults).id, field = e.pick(std::vector{"confirmed", "independent"});
  for (history::Event& event : e.record.events) {
    if (event.kind == history::event_kind::fault_witness && event.subject == id) event.fields[field] = false;
  }
}
EDIT_EVIDENCE(faults_witnessed, it_hits_no_call, idle) {
  e.add(e.run.faults.back().over(), e.run.faults.back().id, history::CallsHit{.calls = {{"patch nodes", 0}}});
}
EDIT_EVIDENCE(faults_healed, it_cannot_be_taken_back, idle) {
  std::erase_if(e.record.events, [](auto& event) { return event.kind == history::event_kind::fault_healed; });
  e.add(e.run.faults.back().over(), e.run.faults.back().id, history::FaultNotHealed{.reason = "no such process"});
}
EDIT(blast_radius_kept, another_node_is_not_ready, lost_worker) {
  e.not_ready(e.bystander(), e.within({e.run.faults.front().injected + 1s, e.run.end}, 2s));
}
EDIT(blast_radius_kept, another_node_is_deleted, lost_worker) {
  e.delete_node(e.bystander(), e.within({e.run.faults.front().injected + 1s, e.run.end}).begin);
}
EDIT(stayed_within_limits, a_stop_condition_is_met, lost_worker) {
  e.add(e.recovered().begin, "run", Stopped{.condition = "api_down", .reason = "no API server for 2m"});
}
EDIT_EVIDENCE(stayed_within_limits, alerts_cannot_be_read, lost_worker) {
  e.add(e.calm().begin, "run", Blind{.reason = "connection refused"});
}
EDIT(nothing_left_behind, something_is_left, idle) {
  e.change<history::CleanupDone>([&](auto& it) { it.left[e.pick(it.left).first].push_back("skidpad-1"); });
}
EDIT_EVIDENCE(nothing_left_behind, nobody_looks, idle) {
  e.change<history::CleanupDone>([](auto& it) { it.checked = false; });
}

// The steady state and the recovery.

void break_last_look(Editor& e, const std::string& stage) {
  e.change_one(e.state<SteadyStateLook>(stage, e.run.end),
               [&](auto& it) { it.ok = it.conditions[e.random.below(it.conditions.size())].ok = false; });
}
EDIT_EVIDENCE(steady_state_before, it_does_not_hold, lost_worker) { break_last_look(e, "before"); }
EDIT_EVIDENCE(steady_state_before, all_of_nothing_is_ready, lost_worker) {
  e.change<SteadyStateLook>(
      [](auto& it) { std::ranges::find(it.conditions, "pods_ready", &SteadyStateLook::Condition::name)->observed = "0 of 0"; });
}
EDIT(steady_state_after, it_breaks_again, lost_worker) { break_last_look(e, "after"); }
EDIT_EVIDENCE(steady_state_after, it_is_not_confirmed, lost_worker) {
  e.drop<SteadyStateLook>([&](auto& it) { return it.time > e.run.recovery.steady_again; });
}

void delay(Editor& e, Phase phase) { e.stall(e.run.recovery.milestones.at(phase).time - 1ns, e.random.between(25min, 40min)); }
EDIT(detected_in_time, it_is_late, lost_worker) { delay(e, Phase::detected); }
EDIT(decided_in_time, it_is_late, lost_worker) { delay(e, Phase::decided); }
EDIT(acted_in_time, it_is_late, lost_worker) { delay(e, Phase::acted); }
EDIT(converged_in_time, it_is_late, lost_worker) { delay(e, Phase::converged); }
EDIT(redundancy_back_in_time, it_is_late, lost_worker) { delay(e, Phase::redundancy_back); }
EDIT(whole_after_faults, the_replacement_is_late, lost_worker) { delay(e, Phase::redundancy_back); }
EDIT(recovery_within_limit, it_is_just_too_late, lost_worker) {
  const Duration spare = *recovery_limit(e.run.expected, e.run.floor) - *e.run.recovery.recovery_time;
  e.stall(e.within({*e.run.recovery.injected, *e.run.recovery.recovered - 1s}).begin, spare + e.random.between(1s, 5s));
}
EDIT(recovery_within_limit, the_service_never_comes_back, lost_worker) { e.fail_probes(from(e.recovered(2s).begin), "Service/"); }
EDIT(redundancy_restored, a_member_stays_away, lost_worker) {
  e.change_during<Level>(e.pick(std::vector{"etcd", "api"}), from(e.recovered().begin), [](auto& it) { --it.healthy; });
}
EDIT(redundancy_restored, the_replacement_never_joins, lost_worker) {
  e.drop<ObjectSeen>([](auto& it) { return it.worker && it.name().ends_with("-r1"); });
}
const Base with_objects{.scenarios = {"kubelet-crash"}, .adapt = [](scenario::Scenario& it) {
  lighten(it);
  it.expect.objects = {{.check = {.kind = "Namespace", .name = "default"}, .always = true}};
}};
const Base with_subject{.scenarios = {"kubelet-crash"}, .adapt = [](scenario::Scenario& it) {
  lighten(it);
  it.name = "with-subject";
}, .amend = [](Editor& e) {
  e.add(e.run.period().begin, "StatefulSet/shop/db", history::SubjectSeen{.ready = 2, .wanted = 2, .required = true});
}};
EDIT(subjects_recovered, a_pod_stays_missing, with_subject) {
  e.add(e.recovered(1s).begin, "StatefulSet/shop/db", history::SubjectSeen{.ready = 1, .wanted = 2, .required = true});
}
EDIT_EVIDENCE(subjects_recovered, a_pod_stays_unobserved, with_subject) {
  e.add(e.recovered(1s).begin, "StatefulSet/shop/db", history::SubjectSeen{.ready = 2, .wanted = 2, .unobserved = 1, .required = true});
}

void interrupt_objects(Editor& e, std::optional<bool> holds) {
  const Interval time = e.recovered(1s);
  e.add(time.begin, "expect.objects[0]", history::ExpectedObjects{.holds = holds, .always = true});
  e.add(time.end, "expect.objects[0]", history::ExpectedObjects{.holds = true, .always = true});
}
EDIT(objects_as_expected, a_check_breaks_for_a_second, with_objects) { interrupt_objects(e, false); }
EDIT(objects_as_expected, a_check_is_broken_at_the_end, with_objects) {
  e.change<history::ExpectedObjects>([](auto& it) { it.holds = !it.last; });
}
EDIT_EVIDENCE(objects_as_expected, the_objects_cannot_be_read, with_objects) { interrupt_objects(e, std::nullopt); }
EDIT_EVIDENCE(objects_as_expected, the_last_check_is_missing, with_objects) {
  e.drop<history::ExpectedObjects>([](const auto& it) { return it.last; });
}

const Base with_command{.scenarios = {"kubelet-crash"}, .adapt = [](scenario::Scenario& it) {
  lighten(it);
  it.name = "with-command";
}, .amend = [](Editor& e) { e.add(e.run.end, "expect.commands[0]", history::CommandRan{.exited = true}); }};
EDIT(commands_succeed, the_command_fails, with_command) {
  e.change<history::CommandRan>([](auto& it) { it.why = "exited with 1"; });
}
EDIT_EVIDENCE(commands_succeed, the_command_times_out, with_command) {
  e.change<history::CommandRan>([](auto& it) { it.why = "no exit", it.exited = false; });
}

EDIT(same_end, the_worker_is_not_replaced, lost_worker) {
  e.change<RemediationStep>([](auto& it) { it.state = it.state == "finished" ? "failed" : it.state; });
}

// Outages, also beside a fault that cannot explain them.

/// Adds a fault that the cluster bears: the record still passes. Returns its time.
Interval add_fault(Editor& e, const std::string& kind, const std::string& node, const std::string& process = "") {
  const Interval time{*e.run.phase("faults") + 1s, *e.run.phase("faults") + 31s};
  const history::Effects effects = kind.empty() ? history::Effects() : fault::effects_of(*fault::find_fault_type(kind), process);
  e.add({0,
         time.begin,
         "fault_injected",
         "added",
         {{"fault_kind", kind.empty() ? "own" : kind}, {"process", process}, {"effects", effects.words()}, {"targets", {node}}}});
  e.add({0, time.begin, "fault_witness", "added", {{"witness", "network"}, {"independent", true}, {"confirmed", true}}});
  e.add({0, time.end, "fault_healed", "added"});
  EXPECT_EQ(judge(e.record).verdict, Verdict::pass) << kind << " alone: " << judge(e.record).summary;
  e.story += kind + " " + process + " on " + node + ", ";
  return time;
}
/// It begins during the fault, and lasts much longer.
Interval beside(Editor& e, Interval fault, Duration length) {
  const Duration begin = e.within({fault.begin + 1s, fault.end}).begin;
  return {begin, begin + length};
}
std::string any_server(Editor& e) { return "control-plane-" + std::to_string(1 + e.random.below(3)); }
std::string any_mild_fault(Editor& e) { return e.pick(std::vector{"packet_delay", "packet_duplication", "slow_disk", "cpu_pressure"}); }
void any_outage(Editor& e, Interval time) {
  const std::string what = e.pick(std::vector{"etcd", "api", "Service", "node"});
  e.story += "an outage of " + what + ", ";
  if (what == "Service") e.fail_probes(time);
  else if (what == "node") e.not_ready(e.bystander(), time);
  else e.outage(what, time);
}

EDIT(no_outage_without_cause, far_from_any_fault, idle) { any_outage(e, e.calm(e.random.between(6s, 2min))); }
EDIT(no_outage_without_cause, the_service_hangs, idle) {
  const Interval time = e.calm(15s);
  for (Operation* const probe : e.operations([&](auto& it) { return time.contains(it.call); })) probe->returned = time.end;
}
EDIT(no_outage_without_cause, the_api_is_down_more_often_than_up, idle) {
  const Interval time = e.calm(2min);
  for (Duration begin = time.begin; begin < time.end; begin += 5s) e.outage("api", {begin, begin + 4s});
}
EDIT(no_outage_without_cause, beside_a_fault_without_effects, idle) { any_outage(e, beside(e, add_fault(e, "", any_server(e)), 20s)); }
EDIT(no_outage_without_cause, long_after_a_fault, idle) {
  const Interval fault =
      add_fault(e, e.pick(std::vector{"partition", "packet_loss", "power_off"}), e.pick(std::vector{any_server(e), e.bystander()}));
  any_outage(e, e.within({fault.end + 150s, e.run.faults.front().injected - 6s}, 20s));
}
EDIT(no_outage_without_cause, of_the_control_plane_beside_a_fault_of_a_worker, idle) {
  const Interval fault = add_fault(e, e.pick(std::vector{"partition", "packet_loss", "power_off"}), e.bystander());
  e.outage(e.pick(std::vector{"etcd", "api"}), beside(e, fault, 20s));
}
EDIT(no_outage_without_cause, of_a_worker_beside_a_fault_of_another, idle) {
  const std::string node = e.bystander();
  e.not_ready(node, beside(e, add_fault(e, "power_off", node == "worker-1" ? "worker-2" : "worker-1"), 20s));
}
EDIT(no_outage_without_cause, of_etcd_beside_one_slow_member_of_three, idle) {
  e.outage("etcd", beside(e, add_fault(e, any_mild_fault(e), any_server(e)), 45s));
}
EDIT(no_outage_without_cause, of_etcd_beside_one_lost_member_of_three, idle) {
  e.outage("etcd", beside(e, add_fault(e, "kill_process", any_server(e), "etcd"), 45s));
}
EDIT(no_outage_without_cause, of_all_api_servers_beside_one_slow_node, idle) {
  e.outage("api", beside(e, add_fault(e, any_mild_fault(e), any_server(e)), 45s));
}
EDIT(no_outage_without_cause, of_all_api_servers_beside_one_killed_kubelet, idle) {
  e.outage("api", beside(e, add_fault(e, "kill_process", any_server(e), "kubelet"), 45s));
}
EDIT(no_outage_without_cause, of_the_service_beside_a_slow_control_plane_node, idle) {
  e.fail_probes(beside(e, add_fault(e, any_mild_fault(e), any_server(e)), 45s));
}
EDIT(no_outage_without_cause, of_the_service_for_minutes_after_a_worker_was_slow, idle) {
  e.fail_probes(beside(e, add_fault(e, any_mild_fault(e), e.bystander()), 3min));
}
EDIT(no_outage_without_cause, of_a_worker_for_minutes_after_one_api_server_ended, idle) {
  e.not_ready(e.bystander(), beside(e, add_fault(e, "kill_process", any_server(e), "kube_apiserver"), 3min));
}
EDIT(no_outage_without_cause, of_a_worker_for_minutes_after_it_was_back, idle) {
  const std::string node = e.bystander();
  e.not_ready(node, beside(e, add_fault(e, "partition", node), 200s));
}
EDIT(never_below_quorum, for_a_moment, lost_worker) { e.outage("etcd", e.within(e.run.period(), e.random.between(100ms, 3s))); }

// Clients.

void need_tight_limit(Editor& e) {
  if (std::ranges::none_of(e.run.expected.downtime_max, [](const auto& limit) { return limit.second <= 5s; })) {
    throw Unfit("the scenario allows that much");
  }
}
EDIT(downtime_within_limit, many_short_gaps_add_up, lost_worker) {
  need_tight_limit(e);
  const Interval time = e.calm(40s);
  for (Duration begin = time.begin; begin < time.end; begin += 4s) e.fail_probes({begin, begin + 1100ms});
}
EDIT(downtime_within_limit, answers_are_slow, lost_worker) {
  need_tight_limit(e);
  const Interval time = e.calm(10s);
  for (Operation* const probe : e.operations([&](auto& it) { return it.operation == "probe" && time.contains(it.call); })) {
    probe->returned = time.end;
  }
}
EDIT_EVIDENCE(downtime_within_limit, no_probe_is_sent_for_a_while, lost_worker) {
  need_tight_limit(e);
  std::erase_if(e.record.operations, [time = e.within({*e.run.phase("faults"), e.run.end}, 10s)](auto& it) {
    return it.operation == "probe" && time.contains(it.call);
  });
}
EDIT(clients_served_again, the_store_takes_no_write_any_more, lost_worker) { e.refuse_requests(from(e.recovered(40s).begin), false); }
EDIT(clients_served_again, probes_fail_to_the_end, idle) { e.fail_probes(from(e.calm().begin)); }

void invent_value(Editor& e, const Editor::Test<Operation>& reads) {
  const Operation read = *e.pick(e.operations(reads));
  for (Operation* const later :
       e.operations([&](auto& it) { return is_get(it) && it.key == read.key && it.call >= read.call && it.observed == read.observed; })) {
    later->observed = "invented";
  }
}
EDIT(no_acknowledged_write_lost, the_last_write_is_dropped, lost_worker) { e.drop_write(e.is_final_read()); }
EDIT(no_acknowledged_write_lost, a_value_is_invented, lost_worker) { invent_value(e, e.is_final_read()); }
EDIT_EVIDENCE(no_acknowledged_write_lost, nobody_reads_in_the_end, lost_worker) { std::erase_if(e.record.operations, e.is_final_read()); }
EDIT_EVIDENCE(no_acknowledged_write_lost, nobody_writes_near_the_fault, lost_worker) {
  std::erase_if(e.record.operations, [&](auto& it) { return it.operation != "probe" && it.call < e.run.faults.front().injected + 1min; });
}
EDIT(only_writes_since_snapshot_lost, a_write_is_dropped_without_a_restore, lost_worker) { e.drop_write(e.is_final_read()); }
EDIT(linearizable, a_read_is_stale, lost_worker) { e.drop_write(is_get); }
EDIT(linearizable, a_value_is_invented, lost_worker) { invent_value(e, is_get); }

auto any_watch_event(Editor& e) {
  return e.record.operations.begin() +
         (e.pick(e.operations([](auto& it) { return it.operation == "watch_event"; })) - e.record.operations.data());
}
EDIT(watches_complete, an_event_is_missing, lost_worker) { e.record.operations.erase(any_watch_event(e)); }
EDIT(watches_complete, an_event_comes_twice, lost_worker) {
  const auto event = any_watch_event(e);
  e.record.operations.insert(event, Operation(*event));
}
EDIT(watches_complete, an_event_is_invented, lost_worker) { any_watch_event(e)->observed = "invented"; }
EDIT(watches_complete, two_events_change_places, lost_worker) {
  const auto seen =
      e.operations([client = any_watch_event(e)->client](auto& it) { return it.operation == "watch_event" && it.client == client; });
  const std::size_t index = e.random.below(seen.size() - 1);
  std::swap(*seen[index], *seen[index + 1]);
}

// etcd's members.

template <class Item>
Item& any_of(Editor& e, std::vector<Item>& items) {
  return items.at(e.random.below(items.size()));
}
EDIT(members_hold_same_data, a_hash_differs, idle) {
  e.change<EtcdData>([&](auto& it) { ++*any_of(e, it.members).hash; });
}
EDIT(members_hold_same_data, a_member_is_behind, idle) {
  e.change<EtcdData>([&](auto& it) {
    EtcdData::Member& member = any_of(e, it.members);
    member = {.node = member.node, .behind = it.revision - 1};
  });
}
EDIT_EVIDENCE(members_hold_same_data, hashes_cover_other_revisions, idle) {
  e.change<EtcdData>([&](auto& it) { any_of(e, it.members).compacted = 7; });
}
EDIT_EVIDENCE(members_hold_same_data, healthy_members_give_no_hash, idle) {
  e.change<EtcdData>([](auto& it) { it.members = {it.members[0], {it.members[1].node}, {it.members[2].node}}; });
}
EDIT(etcd_members_listed, a_removed_member_is_listed, lost_worker) {
  e.change<EtcdMemberLists>([&](auto& it) { any_of(e, it.lists).names->push_back("bootstrap"); });
}
EDIT(etcd_members_listed, a_member_is_not_listed, lost_worker) {
  e.change<EtcdMemberLists>([&](auto& it) { any_of(e, it.lists).names->pop_back(); });
}

// Pods and objects.

EDIT(disruption_budget_kept, one_pod_too_many_is_taken, drained) {
  e.change_one(e.any<BudgetSeen>([](auto& it) { return !it.taken.empty(); }), [](auto& it) {
    it.healthy = it.demanded - 1;
    it.taken.push_back({"web-other", it.taken.front().node});
  });
}
EDIT(lost_nodes_serve_nothing, its_pods_stay_ready, lost_worker) {
  e.stall(e.first<ObjectSeen>([](auto& it) { return it.ready == "Unknown"; }).time, e.random.between(2min, 5min));
}
EDIT(lost_nodes_serve_nothing, a_service_keeps_its_endpoints, lost_worker) {
  const ObjectSeen lost = e.first<ObjectSeen>([](auto& it) { return it.ready == "Unknown"; });
  e.change<EndpointsSeen>(from(lost.time), [&](auto& it) { it.nodes.push_back(lost.name()); });
  e.stall(e.first<ObjectSeen>([&](auto& it) { return it.subject == lost.subject && it.is_deleted(); }).time - 1ns, 2min);
}
EDIT(planes_respected, a_pod_of_the_workload_runs_on_the_control_plane, idle) {
  const std::string pod = e.any<Placement>([](auto& it) { return it.plane == "worker"; }).subject;
  e.change<Placement>([&](auto& it) {
    if (it.subject == pod && !it.node.empty()) it.node = "control-plane-1", it.node_planes = {"control-plane", "etcd"};
  });
}
EDIT(planes_respected, a_pod_waits_without_a_reason, idle) {
  e.add(e.calm().begin, "default/other", Placement{.plane = "etcd", .hosts = 0});
}
EDIT(objects_preserved, an_object_is_gone, idle) {
  e.change_one(e.last<Inventory>(), [&](auto& it) { it.objects.erase(e.pick(e.first<Inventory>().objects).first); });
}
EDIT(objects_preserved, an_object_is_created_anew, idle) {
  e.change_one(e.last<Inventory>(), [&](auto& it) { it.objects[e.pick(e.first<Inventory>().objects).first] = e.random.uuid(); });
}
EDIT(bystanders_unharmed, a_machine_of_others_is_deleted, name_taken) {
  e.change<Bystanders>([](auto& it) { it.harmed.push_back({"worker-1-r1", "was deleted"}); });
}
EDIT(no_traces_left, a_node_stays_cordoned_or_marked, drained) {
  const std::string node =
      e.any<ObjectSeen>([&](auto& it) { return it.worker && !e.state<ObjectSeen>(it.subject, e.run.end).is_deleted(); }).subject;
  e.change<Traces>(
      [&](auto& it) { it.left.push_back({node, e.pick(std::vector<std::string>{std::string(Traces::cordon), "has an annotation"})}); });
}
EDIT(no_unknown_pod_runs, the_api_has_forgotten_a_pod, lost_worker) {
  e.change<NodePods>([&](auto& it) { std::erase(it.known, e.pick(it.running).uid); });
}

// Controllers.

EDIT(one_leader_acts, the_other_instance_acts, lost_worker) {
  const MetricSample standby = e.instance(false, e.within({e.run.period().begin + 10s, e.run.end}, 15s));
  e.count(standby, {standby.time, standby.time}, standby.metric.substr(0, standby.metric.rfind("is_leader")) + "steps_total", {});
}
EDIT(one_leader_acts, the_former_leader_acts_on, lost_worker) {
  const Duration time = e.calm().begin;
  for (const std::string& job : e.run.expected.controllers_up) {
    e.change_during<ObjectSeen>("Lease/kube-system/" + job, from(time), [&](auto& it) { it.holder = job + "-other_1", it.held = {}; });
  }
}
EDIT(controllers_up, no_instance_answers, lost_worker) {
  e.samples("up", e.within(e.run.period(), 45s), [](auto& it) { it.value = 0; });
}
EDIT(controllers_up, no_instance_is_scraped_for_minutes, lost_worker) {
  std::erase_if(e.record.metrics, [time = e.within(e.run.period(), 2min)](auto& it) { return time.contains(it.time); });
}
EDIT(controllers_settle, a_lease_changes_hands, lost_worker) {
  e.change_during<ObjectSeen>(e.any<ObjectSeen>([](auto& it) { return !it.holder.empty(); }).subject, from(e.recovered().begin),
                              [](auto& it) { it.holder = "other_1"; });
}
EDIT(controllers_settle, a_pod_is_created, lost_worker) {
  e.add(e.recovered().begin, "Pod/default/web-other", ObjectSeen{.change = "added", .layer = "workload", .healthy = false});
}
EDIT(controllers_settle, a_remediation_starts, lost_worker) {
  e.add(e.recovered().begin, e.bystander(), RemediationStep{.state = "started"});
}
EDIT(controllers_rest, it_spins, idle) {
  e.count(e.instance(true, e.run.period()), always, "controller_reconcile_total", {{"result", "requeue"}}, 100);
}
EDIT(controllers_rest, it_spins_while_the_cluster_is_idle, idle) {
  e.count(e.instance(true, e.run.period()), e.calm(150s), "controller_reconcile_total", {{"result", "requeue"}}, 10);
}
EDIT(controllers_rest, it_spins_for_a_minute, idle) {
  e.count(e.instance(true, e.run.period()), e.calm(1min), "controller_reconcile_total", {{"result", "requeue"}}, 10'000);
}
EDIT(looks_succeed, every_reconcile_fails, idle) {
  e.count(e.instance(true, e.run.period()), e.calm(1min), "controller_reconcile_total", {{"result", "error"}});
}
EDIT(looks_succeed, every_reconcile_fails_for_minutes_after_a_mild_fault, idle) {
  e.count(e.instance(true, e.run.period()), beside(e, add_fault(e, "packet_delay", e.bystander()), 3min), "controller_reconcile_total",
          {{"result", "error"}});
}

void keep_writing(Editor& e, Duration since) {
  e.samples(api_revision_metric, from(since), [since](auto& it) { it.value += 100 * runtime::seconds(it.time - since); });
}
EDIT(api_writes_bounded, somebody_always_writes, lost_worker) { keep_writing(e, 0s); }
EDIT(api_writes_bounded, somebody_keeps_writing_after_the_fault, lost_worker) {
  keep_writing(e, e.within({*e.run.recovery.injected, *e.run.recovery.recovered}).begin);
}

void add_request(Editor& e, const std::string& machine, std::int64_t failures, Interval time) {
  e.change<MachineRequests>([&](auto& it) {
    it.requests.push_back({machine, "create", failures + 1, failures, runtime::seconds(time.begin), runtime::seconds(time.end)});
  });
}
EDIT(machine_requests_bounded, a_request_is_repeated_without_backoff, lost_worker) { add_request(e, "worker-9", 300, e.calm(30s)); }
EDIT(machine_requests_bounded, machines_are_ordered_without_end, lost_worker) {
  for (int index = 0; index < 20; ++index) add_request(e, "worker-9-r" + std::to_string(index), 0, {});
}
EDIT(trouble_told, a_request_fails_in_silence, lost_worker) { add_request(e, "worker-9", 5, e.recovered(45s)); }
EDIT(trouble_told, the_only_event_is_about_something_else, lost_worker) {
  const Interval time = e.recovered(45s);
  add_request(e, "worker-9", 5, time);
  e.add(time.begin + 20s, "Pod/web-other", KubernetesEvent{.reason = "Scaled", .message = "web has 11 replicas", .source = "autoscaler"});
}

}  // namespace
}  // namespace skidpad::suites::core
