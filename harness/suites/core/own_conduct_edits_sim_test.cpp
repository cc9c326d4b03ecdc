// What the guarantees of users' controllers must notice. The simulator runs no such program, so the calls of a good one are added to its
// record.
#include "harness/check/testing/calls.hpp"
#include "harness/suites/core/own_conduct.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::core::own_conduct_edits {

using namespace edits;
using namespace call_samples;
using namespace guarantee;

const Base with_operator{
    .scenarios = {"kubelet-crash"}, .adapt = [](scenario::Scenario& it) { it.name = "with-operator"; }, .amend = [](Editor& e) {
  repeat_call(e, {1s, e.run.end - 1s}, 2s, renewal("a"));
  repeat_call(e, {2s, e.run.end - 1s}, 2s, lease_read("b", "a"));
  e.add(5s, "op", patch("a"));
  frame_calls(e, {e.run.end - 40s, e.run.end});
}};

EDIT(only_lease_holder_writes, a_follower_writes, with_operator) { e.add(e.calm().begin, "op", patch("b")); }
EDIT(no_hot_loop, a_status_is_written_without_a_pause, with_operator) { repeat_call(e, e.calm(10s), 100ms, patch("a")); }
EDIT(no_forbidden_call, a_rule_is_missing, with_operator) { e.add(e.calm().begin, "op", secrets_listed("a", false)); }
EDIT(comes_to_rest, a_status_keeps_changing, with_operator) { repeat_call(e, {5s, e.run.end - 1s}, 5s, patch("a")); }
EDIT_EVIDENCE(only_lease_holder_writes, the_proxy_is_bypassed, with_operator) { e.drop<ControllerCall>(); }
EDIT_EVIDENCE(comes_to_rest, the_run_does_not_wait, with_operator) { e.drop<history::ControllersIdle>(); }

}  // namespace skidpad::suites::core::own_conduct_edits
