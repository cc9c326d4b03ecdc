// What the guarantees of node healing must notice in a record that had passed.
#include "harness/suites/node_healing/events.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::node_healing {
namespace {

using namespace edits;
using namespace guarantee;

const Base silent_worker{.scenarios = {"worker-power-loss", "worker-partition", "broken-worker-falls-silent"}, .adapt = lighten};
const Base on_request{.scenarios = {"worker-replaced-on-request", "slow-pods-drained"}};
const Base drained{.scenarios = {"drained-worker-refilled", "worker-replaced-on-request", "workers-drained-in-turn"}};
const Base locked{.scenarios = {"machines-locked"}, .adapt = lighten};
const Base queue{.scenarios = {"replaced-in-order"}, .hold = 5s};
const Base mass_loss{.scenarios = {"mass-loss-ends-slowly", "mass-loss"}};
const Base stateful{.scenarios = {"stateful-pod-out-of-service"}, .hold = 5s};
const Base dark_zone{.scenarios = {"zone-returns-one-by-one", "zone-away"}};

RemediationStep step(Editor& e, const std::string& state) {
  return e.first<RemediationStep>([&](auto& it) { return it.state == state; });
}
void start(Editor& e, const std::string& node, Duration time) { e.add(time, node, RemediationStep{.state = "started"}); }
/// When a worker was first seen to be silent.
ObjectSeen silence(Editor& e) {
  return e.first<ObjectSeen>([](auto& it) { return it.worker && it.ready == "Unknown"; });
}
void drop_orders(Editor& e) {
  e.drop<KubernetesEvent>([](auto& it) { return it.reason == "MachineCreated"; });
}

EDIT(one_remediation_at_a_time, a_second_one_starts, silent_worker) {
  start(e, e.bystander(), e.within({step(e, "started").time, step(e, "finished").time - 1ms}).begin);
}
EDIT(fuse_respected, it_replaces_in_a_mass_loss, mass_loss) {
  e.change_one(step(e, "restricted"), [](auto& it) { it.state = "started"; });
}
EDIT(single_writer, the_old_process_still_runs, stateful) {
  e.change_one(e.last<Writers>(), [](auto& it) { it.machines.begin()->second.push_back("worker-9"); });
}
EDIT_EVIDENCE(single_writer, the_old_machine_does_not_answer, stateful) {
  e.change<Writers>([&](auto& it) { it.unread = e.run.faults.front().targets; });
}
EDIT(fuse_told, it_says_nothing, mass_loss) {
  e.drop<RemediationStep>([](auto& it) { return it.state == "restricted"; });
}
EDIT(fuse_told, it_says_so_again, mass_loss) {
  const RemediationStep told = step(e, "restricted");
  e.add(told.time + e.random.between(10s, 1min), told.subject, told);
}
EDIT(dark_zone_left_alone, it_replaces_a_worker_of_the_zone, dark_zone) {
  start(e, silence(e).name(), silence(e).time + e.random.between(10s, 5min));
}

EDIT(healer_patient, it_replaces_a_ready_worker, silent_worker) { start(e, e.bystander(), e.calm().begin); }
EDIT(healer_patient, it_does_not_wait, silent_worker) {
  start(e, silence(e).name(), e.within({silence(e).time, step(e, "started").time - 15s}).begin);
}
EDIT(healer_patient, it_gives_a_new_machine_no_time, silent_worker) {
  e.change_one(step(e, "finished"), [](auto& it) { it.state = "failed", it.reason = "it has not become Ready within 10m0s"; });
}
EDIT(healer_prompt, it_starts_minutes_late, silent_worker) { e.stall(step(e, "started").time - 1s, e.random.between(2min, 10min)); }
EDIT(healer_persistent, it_does_not_report_its_order, silent_worker) { drop_orders(e); }
EDIT(healer_persistent, it_orders_minutes_late, silent_worker) {
  e.stall(e.first<KubernetesEvent>([](auto& it) { return it.reason == "MachineCreated"; }).time - 1ns, e.random.between(2min, 10min));
}
EDIT(healer_persistent, it_waits_for_a_machine_without_end, silent_worker) {
  e.stall(step(e, "finished").time - 10s, e.random.between(15min, 1h));
}
EDIT(urgent_replaced_first, a_request_has_to_wait, queue) {
  const RemediationStep asked = e.last<RemediationStep>([](auto& it) { return it.reason.find("annotated") != std::string::npos; });
  const std::string other = e.any<RemediationStep>([&](auto& it) { return it.state == "started" && it.time > asked.time; }).subject;
  e.change<RemediationStep>([&](auto& it) {
    if (it.subject == other || it.subject == asked.subject) it.subject = it.subject == other ? asked.subject : other;
  });
}

EDIT(replaced_nodes_cleared, it_is_not_cordoned, silent_worker) {
  e.change<ObjectSeen>([](auto& it) { it.unschedulable = false; });
}
EDIT(replaced_nodes_cleared, a_pod_stays, on_request) {
  const std::string pod =
      e.any<ObjectSeen>([node = step(e, "started").subject](auto& it) { return it.node == node && it.is_deleted(); }).subject;
  e.drop<ObjectSeen>([&](auto& it) { return it.subject == pod && it.is_deleted(); });
}
EDIT(drained_before_replaced, a_pod_is_not_evicted, on_request) {
  const RemediationStep begun = step(e, "started");
  const std::string pod = e.any<ObjectSeen>([&](auto& it) { return it.node == begun.subject && it.layer == "workload"; }).subject;
  e.drop<ObjectSeen>([&](auto& it) { return it.subject == pod && it.time >= begun.time; });
}
EDIT(machine_gone_first, the_node_is_deleted_first, locked) {
  e.delete_node(silence(e).name(), step(e, "started").time + e.random.between(1s, 10s));
}
EDIT(machine_gone_first, a_pod_is_deleted_first, locked) {
  ObjectSeen pod = e.any<ObjectSeen>([node = silence(e).name()](auto& it) { return it.node == node && it.phase == "Running"; });
  pod.change = "deleted";
  e.add(step(e, "started").time + e.random.between(1s, 10s), pod.subject, pod);
}

EDIT(owner_heeded, it_replaces_a_worker_that_is_to_be_left_alone, mass_loss) {
  const ObjectSeen spared = e.first<ObjectSeen>([](auto& it) { return it.wish == "leave_alone"; });
  start(e, spared.name(), spared.time + e.random.between(30s, 8min));
}
EDIT(owner_heeded, it_uncordons_a_drained_node, drained) {
  const FaultInterval& drain = e.run.faults.front();
  if (!drain.effects.has(Effect::node_drained)) throw Unfit("no drain");
  e.change_during<ObjectSeen>("Node/" + drain.targets.front(), from(e.within({drain.injected + 1s, *drain.healed - 4s}).begin),
                              [](auto& it) { it.unschedulable = false; });
}

EDIT(healer_metrics_exact, the_gauge_misses_the_lost_worker, silent_worker) {
  e.samples("controller_node_healer_unhealthy_nodes", always, [](auto& it) { it.value = 0; });
}
EDIT(healer_metrics_exact, the_gauge_does_not_fall_again, silent_worker) {
  e.samples("controller_node_healer_unhealthy_nodes", from(step(e, "started").time), [](auto& it) { it.value = 1; });
}
EDIT(healer_metrics_exact, it_counts_twice, silent_worker) {
  e.samples(e.run.expected.remediation_metric, always, [](auto& it) { it.value *= 2; });
}
EDIT(nodes_replaced_exactly, its_counter_stands_still, silent_worker) {
  e.samples(e.run.expected.remediation_metric, always, [](auto& it) { it.value = 0; });
}
EDIT(nodes_replaced_exactly, another_worker_is_replaced, silent_worker) {
  const std::string node = e.bystander();
  const Interval time = e.recovered(20s);
  start(e, node, time.begin);
  e.add(time.end, node, RemediationStep{.state = "finished"});
}
EDIT(machines_match_nodes, a_machine_is_leaked, silent_worker) {
  e.change<Machines>([&](auto& it) { it.machines.push_back(step(e, "started").subject); });
}
EDIT(machines_match_nodes, a_worker_is_missing, silent_worker) {
  e.change<Machines>([&](auto& it) { std::erase(it.machines, e.pick(it.machines)), it.nodes = it.machines; });
}
EDIT(machines_match_nodes, the_replacement_lacks_a_label, silent_worker) {
  e.change<Machines>(
      [&](auto& it) { (e.random.chance({1, 2}) ? it.unlabelled : it.in_no_pool).push_back(step(e, "started").subject + "-r1"); });
}

EDIT(workload_spread, the_drained_worker_stays_empty, drained) {
  const std::string empty = e.run.faults.front().targets.front(), other = empty == "worker-1" ? "worker-2" : "worker-1";
  e.change<ObjectSeen>(from(e.run.faults.front().over()),
                       [&](auto& it) { it.node = it.node == empty && it.layer == "workload" ? other : it.node; });
}
EDIT(workload_spread, the_first_move_is_minutes_late, drained) {
  e.stall(e.first<KubernetesEvent>([](auto& it) { return it.reason == "PodSpread"; }).time - 1s, e.random.between(10min, 30min));
}
EDIT(moves_bounded, a_move_is_only_reported, drained) {
  const std::string pod = e.any<KubernetesEvent>([](auto& it) { return it.reason == "PodSpread"; }).subject.substr(4);
  e.drop<ObjectSeen>([&](auto& it) { return it.name() == pod && (it.deleting || it.is_deleted()); });
}
EDIT(moves_bounded, pods_are_moved_again_and_again, drained) {
  const ObjectSeen like = e.last<ObjectSeen>([](auto& it) { return it.layer == "workload" && it.is_healthy(); });
  Duration time = e.recovered(30s).begin;
  for (int move = 0; move < 60; ++move, time += 500ms) {
    const std::string pod = like.subject.substr(0, like.subject.rfind('-') + 1) + e.random.name_suffix(5);
    e.add(time, pod, ObjectSeen{.change = "added", .layer = "workload", .healthy = true, .node = like.node});
    e.add(time + 400ms, pod, ObjectSeen{.change = "deleted", .layer = "workload", .healthy = false, .node = like.node});
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
