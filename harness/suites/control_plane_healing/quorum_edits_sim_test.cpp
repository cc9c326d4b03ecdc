// What the guarantees about repairs of the quorum must notice in a record that had passed.
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

using namespace edits;
using namespace guarantee;

const Base repaired_quorum{.scenarios = {"quorum-repaired"}};

EDIT(quorum_repair_safe, all_machines_still_exist, repaired_quorum) {
  e.change<QuorumRepairBegan>([](auto& it) {
    for (const auto& member : it.revisions) it.machines.push_back(member.first);
  });
}
EDIT(quorum_repair_keeps_newest, the_survivor_had_more, repaired_quorum) {
  e.change<QuorumRepairBegan>([](auto& it) { it.revisions[it.machines.front()] += 100; });
}

}  // namespace
}  // namespace skidpad::suites::control_plane_healing
