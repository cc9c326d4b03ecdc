// What the replacement of a control-plane machine excuses.
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_control_plane_removals {
namespace {

void delete_a_machine(Timeline& run) {
  const std::string& name = control_plane.front();
  run.add(0s, "healer", history::ControlPlaneLimits{.slots = control_plane});
  run.add(0s, "seats", history::ControlPlaneLook{.machines = {{name, {.slot = name, .state = "Running"}}}});
  run.add(onset, "seats", history::ControlPlaneLook{});
  run.add(2h, "after", core::MachineRequests{.requests = {{.machine = name, .verb = "delete", .tries = 1}}});
}

void destroy_a_machine(Timeline& run) {
  run.add(0s, "healer", history::ControlPlaneLimits{.slots = control_plane});
  run.inject(onset, std::nullopt, "destroy_machine", {control_plane.front()});
}

void join_while_the_provider_fails(Timeline& run) {
  run.add(0s, "control-plane-1-r1", history::SlotTaken{.slot = "control-plane-1"});
  run.inject(onset, onset + 1min, "machines_unreliable", {"worker-1"});
}

void write_late_label(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(30s);
  run.add(time.begin, "kube-system/etcd", core::Placement{.plane = "etcd", .node = spot.where, .node_planes = {"worker"}});
  run.add(time.end, "kube-system/etcd", core::Placement{.plane = "etcd", .node = spot.where, .node_planes = {"etcd"}});
}
const Offence late_label{&core::guarantee::planes_respected, "misplaced", write_late_label};

void write_unexplained_wait(Timeline& run, const Spot& spot) {
  const Interval time = spot.over(90s);
  run.add(0s, "healer", history::ControlPlaneLimits{.slots = control_plane});
  run.add(time.begin, "seats", history::ControlPlaneLook{.machines = {{spot.where, {.slot = spot.where, .node = "Ready"}}}});
  run.add(time.end, "seats",
          history::ControlPlaneLook{.machines = {{spot.where, {.slot = spot.where, .state = "Running"}}}, .members = {{"1", {}}}});
}
const Offence unexplained_wait{&control_plane_healing::guarantee::refusals_explained, "unexplained", write_unexplained_wait};

const Cases cases{
    {.waiver = "loss_unconfirmed",
     .impairment = destroy_a_machine,
     .offence = unexplained_wait,
     .until = 65s,
     .where = "control-plane-1",
     .elsewhere = "control-plane-2"},
    {.waiver = "role_label_late",
     .impairment = join_while_the_provider_fails,
     .offence = late_label,
     .until = 1min + 105s,
     .where = "control-plane-1-r1",
     .elsewhere = "control-plane-2"},
    {.waiver = "api_server_deleted", .impairment = delete_a_machine, .offence = api_unanswered, .from = -5s, .until = 40s},
    {.waiver = "api_server_deleted", .impairment = destroy_a_machine, .offence = api_unanswered, .from = -5s, .until = 40s},
    {.waiver = "control_plane_node_deleted",
     .impairment = delete_a_machine,
     .offence = node_outage,
     .until = 55s,
     .where = "control-plane-1",
     .elsewhere = "control-plane-2"},
};

}  // namespace
}  // namespace skidpad::suites::waiver_cases::of_control_plane_removals
