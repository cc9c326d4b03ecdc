// What the guarantees of scaling must notice in a record that had passed.
#include "harness/suites/scaling/judges.hpp"
#include "harness/suites/testing/record_edits.hpp"

namespace skidpad::suites::scaling {
namespace {

using namespace edits;
using namespace guarantee;

const Base story{.scenarios = {"whole-story"}};

EDIT(scaled_by_policy, the_steps_are_too_small, story) {
  e.change<ScaledWorkload>([](auto& it) { it.increment = 2; });
}
EDIT(scaled_by_policy, it_grows_beside_an_unhealthy_pod, story) {
  e.change<ScaledPod>([pod = e.first<ScaledPod>().subject](auto& it) { it.healthy = it.healthy && it.subject != pod; });
}
EDIT(scaled_by_policy, the_oldest_pod_goes, story) {
  e.change<ScaledPod>([](auto& it) { it.rank = -it.rank; });
}
EDIT(scaled_by_policy, it_is_locked_without_cause, story) {
  e.change<ScaledPod>([](auto& it) { it.unschedulable = false; });
}
EDIT(scaled_by_policy, a_new_host_is_used_too_late, story) { e.stall(e.last<OpenHosts>().time + 1ns, e.random.between(61s, 5min)); }
EDIT_EVIDENCE(scaled_by_policy, the_hosts_are_not_known, story) { e.drop<OpenHosts>(); }

EDIT(load_balanced, a_pod_gets_no_requests, story) {
  e.change<ServiceAnswers>([pod = e.pick(e.last<ServiceAnswers>().ready)](auto& it) { it.answers.erase(pod); });
}
EDIT(load_balanced, a_pod_of_another_service_answers, story) {
  e.change<ServiceAnswers>([](auto& it) { it.answers["stranger"] = 1; });
}
EDIT_EVIDENCE(load_balanced, no_round_is_complete, story) {
  e.change<ServiceAnswers>([](auto& it) { it.failed = 1; });
}

}  // namespace
}  // namespace skidpad::suites::scaling
