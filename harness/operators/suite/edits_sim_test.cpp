// What the guarantees of trials must notice. The events of a good trial are added to a simulated run.
#include "harness/operators/suite/judges.hpp"
#include "harness/operators/testing/trial_story.hpp"
#include "harness/suites/core/own_conduct.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::trials::trial_edits {

using namespace edits;
using namespace guarantee;
using core::guarantee::comes_to_rest;
using history::Rested;

const Base trial{
    .scenarios = {"kubelet-crash"}, .adapt = [](scenario::Scenario& it) { lighten(it), it.name = "trial"; }, .amend = [](Editor& e) {
  const operators::trial_samples::TrialStory story{{operators::trial_samples::object("secrets", "db")}, e.run.end};
  story.tell(e, story.learned());
}};

EDIT(same_end_state, an_object_is_missing, trial) {
  e.change<Rested>([](Rested& it) { it.objects.clear(); });
}
EDIT(no_extra_create_or_delete, a_claim_is_deleted, trial) {
  e.add(e.calm().begin, "claim", operators::trial_samples::life("marked", "persistentvolumeclaims", "1"));
}
EDIT(no_orphan, a_config_map_is_left, trial) {
  e.change<Rested>([](Rested& it) { it.objects.push_back(operators::trial_samples::object("configmaps", "db")); });
}
EDIT(no_stuck_finalizer, a_deletion_hangs, trial) {
  e.change<Rested>([](Rested& it) { it.objects.push_back(operators::trial_samples::stuck_object()); });
}
EDIT(no_panic, the_process_crashes, trial) { e.add(e.calm().begin, "op", history::ControllerExited{.pod = "a", .exit_code = 139}); }
EDIT(comes_to_rest, a_step_never_ends, trial) {
  e.add(e.run.end - 1s, "op", call_samples::patch("a"));
  e.change<Rested>([](Rested& it) { it.reached = false, it.restless = "databases shop/orders"; });
}
EDIT_EVIDENCE(same_end_state, a_watch_has_a_gap, trial) {
  e.change<Rested>([](Rested& it) { it.gaps = {"the watch of secrets broke"}; });
}
EDIT_EVIDENCE(no_panic, the_log_is_lost, trial) { e.drop<history::ControllerOutput>(); }

}  // namespace skidpad::suites::trials::trial_edits
