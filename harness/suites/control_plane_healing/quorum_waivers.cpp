// What excuses a repair of the quorum for losing data.
#include "harness/check/impairments.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

Impairments find_unusable_data(const JudgedRun& run) {
  Impairments found = during(run, Effects{Effect::member_damaged, Effect::disk_lost});
  for (Impairment& damage : found) {
    damage.time.end = run.end;
    for (const RepairedMember* const member : run.all<RepairedMember>()) {
      if (member->time > damage.time.begin) damage.time.end = std::min(damage.time.end, member->time);
    }
  }
  return found;
}

const ImpairmentKind member_data_unusable{
    "member_data_unusable", "A fault has damaged or wiped an etcd member's data. Lasts until the next repair of the quorum has ended.",
    find_unusable_data};

}  // namespace

Waiver survivor_damaged() {
  return {.name = "survivor_damaged",
          .because = "etcd cannot start from damaged data.",
          .covers = {{&guarantee::quorum_repair_keeps_newest, "behind_survivor"}},
          .impairment = &member_data_unusable,
          .scope = Scope::subject};
}

}  // namespace skidpad::suites::control_plane_healing
