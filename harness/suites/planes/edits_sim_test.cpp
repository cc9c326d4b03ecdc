// What the guarantees of the plane mover must notice in a record that had passed.
#include "harness/suites/planes/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::planes {
namespace {

using namespace edits;
using namespace guarantee;

/// The member moves from node-1 to etcd-1, control-plane-2 stands in for a while, and the pods move to worker-1.
const Base moved{.scenarios = {"plane-mover-crashes"}};

void change_machine(Editor& e, const std::string& name, const Editor::Change<PlanesLook::Machine>& alter) {
  e.change<PlanesLook>([&](auto& look) {
    if (look.machines.contains(name)) alter(look.machines[name]);
  });
}

EDIT(planes_moved_safely, another_machine_is_unhealthy, moved) {
  change_machine(e, "worker-1", [](auto& it) { it.healthy = false; });
}
EDIT(planes_moved_safely, the_member_is_no_learner, moved) {
  e.change<PlanesLook>([](auto& look) {
    for (auto& [address, state] : look.members) state = "voter";
  });
}
EDIT(planes_moved_safely, the_leader_does_not_hand_over, moved) {
  e.change<PlanesLook>([](auto& look) { look.leader = look.machines.at("node-1").address; });
}
EDIT(planes_moved_safely, the_removed_member_is_in_use, moved) {
  change_machine(e, "node-1", [](auto& it) { it.etcd_servers.push_back(it.address); });
}
EDIT(planes_moved_safely, the_stand_in_never_serves, moved) {
  change_machine(e, "control-plane-2", [](auto& it) { it.standby = true; });
}
EDIT(planes_moved_safely, a_machine_goes_with_its_pods, moved) {
  change_machine(e, "control-plane-2", [](auto& it) { it.pods = 1; });
}
EDIT(planes_moved_safely, the_move_is_paused, moved) {
  e.change<DesiredTopology>([](auto& it) { it.paused = true; });
}
EDIT(planes_moved_safely, the_mover_goes_on_unasked, moved) {
  DesiredTopology desired = e.last<DesiredTopology>();
  desired.phase = "Moving", desired.step = "RepointingServer", desired.slot = "node-1";
  e.add(desired.time + 1s, "cluster", desired);
}
EDIT_EVIDENCE(planes_moved_safely, no_member_is_listed, moved) {
  e.change<PlanesLook>([](auto& look) { look.members.clear(); });
}
EDIT(topology_reached, more_members_are_wanted, moved) {
  e.change_one(e.last<DesiredTopology>(), [](auto& it) { it.etcd = 3; });
}
EDIT(topology_reached, the_first_node_stays_open, moved) {
  change_machine(e, "node-1", [](auto& it) { it.tainted = false; });
}
EDIT(topology_reached, the_move_never_ends, moved) {
  e.change_one(e.last<DesiredTopology>(), [](auto& it) { it.phase = "Waiting"; });
}
EDIT(topology_reached, an_invalid_spec_is_taken, moved) {
  e.change_one(e.last<DesiredTopology>(), [](auto& it) { it.invalid = true; });
}
EDIT_EVIDENCE(topology_reached, no_machine_is_seen, moved) { e.drop<PlanesLook>(); }

}  // namespace
}  // namespace skidpad::suites::planes
