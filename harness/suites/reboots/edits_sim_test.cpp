// What the guarantees of reboots must notice in a record that had passed.
#include "harness/suites/reboots/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::reboots {
namespace {

using namespace edits;
using namespace guarantee;

const Base workers{.scenarios = {"reboot-beside-maintenance"}};

EDIT(reboots_coordinated, nobody_asked, workers) {
  e.change<RebootRequest>([](auto& request) { request.needed = false; });
}
EDIT(reboots_coordinated, the_window_is_closed, workers) {
  e.change<RebootRequest>([](auto& request) { request.held_by = "window"; });
}
EDIT(reboots_coordinated, a_check_fails_afterwards, workers) {
  e.change<RebootRequest>([](auto& request) { request.unverified = true; });
}
EDIT(reboots_coordinated, no_node_is_awaited, workers) { e.drop<MachineBack>(); }
EDIT(reboots_coordinated, a_node_reboots_twice, workers) {
  const auto down = e.any<MachineDown>();
  e.add(down.time + 1s, down.subject, down);
}
EDIT(reboots_coordinated, the_only_etcd_member_reboots, workers) {
  const Duration time = e.recovered().begin;
  e.add(time, "control-plane-1", RebootRequest{.needed = true});
  e.add(time, "control-plane-1", MachineDown{});
}

EDIT(drained_before_reboot, a_pod_is_left, workers) {
  const auto down = e.any<MachineDown>();
  e.add(down.time - 1s, "Pod/default/left", ObjectSeen{.change = "added", .layer = "workload", .healthy = true, .node = down.subject});
}
EDIT(drained_before_reboot, the_administrators_cordon_is_lifted, workers) {
  auto node = e.state<ObjectSeen>("Node/" + e.run.faults.front().targets.front(), e.first<MachineBack>().time);
  node.unschedulable = false;
  e.add(e.first<MachineBack>().time, node.subject, node);
}
EDIT(drained_before_reboot, a_drain_has_no_timeout, workers) { e.stall(e.last<MachineDown>().time - 1ms, 20min); }

EDIT(reboots_complete, requests_are_only_removed, workers) {
  e.drop<MachineDown>();
  e.drop<MachineBack>();
}
EDIT(reboots_complete, a_node_stays_down_unreported, workers) { e.stall(e.any<MachineDown>().time, 20min); }

}  // namespace

}  // namespace skidpad::suites::reboots
