// What the guarantees of the control-plane healer must notice in a record that had passed.
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

using namespace edits;
using namespace guarantee;
using core::guarantee::machine_requests_bounded;

/// Of five machines, the first is destroyed, the last is marked, and the second loses its Node. They are replaced in that order.
const Base in_turn{.scenarios = {"control-plane-replaced-in-order"}, .asks = {&refusals_explained}};
constexpr const char* marked = "control-plane-5";
constexpr const char* first_new = "control-plane-1-r1";

void change_machine(Editor& e, const std::string& name, const Editor::Change<ControlPlaneLook::Machine>& alter) {
  e.change<ControlPlaneLook>([&](auto& look) {
    if (look.machines.contains(name)) alter(look.machines[name]);
  });
}

void never_promote(Editor& e) {
  e.change<ControlPlaneLook>([](auto& look) {
    for (auto& [id, member] : look.members) member.learner = member.learner || member.machine == first_new;
  });
  change_machine(e, first_new, [](auto& it) { it.pods_ready = false; });
}

void use_one_slot(Editor& e) {
  change_machine(e, "control-plane-5-r1", [](auto& it) { it.slot = "control-plane-1"; });
}

EDIT(control_plane_one_at_a_time, the_first_is_still_joining, in_turn) { never_promote(e); }
EDIT(control_plane_one_at_a_time, one_with_the_name_of_its_slot_is_still_joining, in_turn) {
  never_promote(e);
  change_machine(e, first_new, [](auto& it) { it.slot = first_new; });
}
EDIT(removal_keeps_quorum, there_is_a_learner, in_turn) { never_promote(e); }
EDIT(removal_keeps_quorum, another_node_is_silent, in_turn) {
  change_machine(e, "control-plane-3", [](auto& it) { it.node = "NotReady"; });
}
EDIT_EVIDENCE(removal_keeps_quorum, no_leader_answers, in_turn) {
  e.change<ControlPlaneLook>([](auto& it) { it.members.clear(); });
}
EDIT(leadership_moved_first, the_leader_is_removed, in_turn) {
  e.change<ControlPlaneLook>([](auto& look) {
    for (const auto& [id, member] : look.members) {
      if (member.machine == marked) look.leader = id;
    }
  });
}
EDIT(members_match_machines, a_learner_stays, in_turn) {
  e.change<ControlPlaneLook>([](auto& it) { it.members["f"] = {.machine = "control-plane-1", .learner = true}; });
}
EDIT(members_match_machines, a_node_stays, in_turn) {
  e.change<ControlPlaneLook>([](auto& it) { it.machines[marked].slot = marked; });
}
EDIT(control_plane_patient, nobody_asked, in_turn) {
  change_machine(e, marked, [](auto& it) { it.wish = ""; });
}
EDIT(control_plane_patient, the_healer_is_paused, in_turn) {
  e.change<ControlPlaneLimits>([](auto& it) { it.paused = true; });
}
EDIT(control_plane_retries_limited, one_retry_too_many, in_turn) {
  use_one_slot(e);
  e.change<ControlPlaneLimits>([](auto& it) { it.max_retry = 0, it.retry_period = 0s; });
}
EDIT(control_plane_retries_limited, a_retry_comes_early, in_turn) {
  use_one_slot(e);
  e.change<ControlPlaneLimits>([](auto& it) { it.retry_period = 10min; });
}
EDIT(control_plane_in_order, a_missing_node_waits, in_turn) {
  change_machine(e, marked, [](auto& it) { it.wish = "", it.node = "NotReady"; });
}
EDIT(refusals_explained, a_request_is_ignored, in_turn) {
  change_machine(e, "control-plane-3", [](auto& it) { it.wish = "replace"; });
}
EDIT(machine_requests_bounded, a_machine_outside_the_slots, in_turn) {
  e.change<core::MachineRequests>([](auto& it) { it.requests.push_back({.machine = "spare", .verb = "create", .tries = 1}); });
}

}  // namespace
}  // namespace skidpad::suites::control_plane_healing
