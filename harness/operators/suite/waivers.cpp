// The waivers of trials: violations that do not count against a trial.
#include "harness/check/conduct/call_record.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/operators/baseline/name_patterns.hpp"
#include "harness/operators/baseline/revision_history.hpp"
#include "harness/operators/suite/judges.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/own_conduct.hpp"

namespace skidpad::suites::trials {
namespace {

Impairments find_undisturbed_symptoms(const JudgedRun& run) {
  const auto* const began = run.last<operators::TrialBegan>();
  if (began == nullptr || !began->disturbed || began->decoded() == nullptr) return {};
  std::vector<std::string> symptoms = began->decoded()->learned().symptoms;
  // A symptom names no particular node. `same_end_state` compares how many are cordoned.
  for (const auto* const look : run.all<core::Traces>()) {
    for (const core::Traces::Trace& trace : look->left) {
      if (std::ranges::count(symptoms, "cordon " + operators::without_chosen_parts(trace.object)) > 0) symptoms.push_back(trace.object);
    }
  }
  return {{{Duration(), run.end}, std::move(symptoms), "the undisturbed runs", false}};
}

const ImpairmentKind undisturbed_symptoms{
    "undisturbed_symptoms", "The whole of a disturbed trial, for each symptom that its undisturbed runs have.", find_undisturbed_symptoms};

Impairments find_replicas_unsettled(const JudgedRun& run) {
  Impairments found;
  const auto rests = run.all<history::Rested>();
  for (const FaultInterval& fault : run.faults) {
    if (fault.kind != "mishap_old_view" && fault.kind != "mishap_node_restarts") continue;
    const auto rest = std::ranges::find_if(rests, [&fault](const history::Rested* one) { return one->time >= fault.over(); });
    found.push_back({{fault.injected, rest == rests.end() ? fault.over() : (*rest)->time}, {}, fault.id, false});
  }
  return found;
}

const ImpairmentKind replicas_unsettled{
    "replicas_unsettled", "From the disturbance `old_view` or `node_restarts` to the first rest after it.", find_replicas_unsettled};

Impairments find_views_behind(const JudgedRun& run) {
  Impairments found;
  for (const FaultInterval& fault : run.faults) {
    if (fault.kind == "mishap_old_view" || fault.kind == "mishap_unseen" || fault.kind == "mishap_late_view") {
      found.push_back({{fault.injected, fault.over()}, {fault.process}, fault.id, false});
    }
  }
  return found;
}

const ImpairmentKind views_behind{"views_behind", "During the disturbance `old_view`, `unseen` or `late_view`, for its controller.",
                                  find_views_behind};

Impairments find_steps_skipped(const JudgedRun& run) {
  Impairments found;
  for (const auto* const view : run.all<history::Disturbed>()) {
    const auto fault = std::ranges::find(run.faults, view->id, &FaultInterval::id);
    if (view->how != "unseen" || operators::is_revision_history(view->resource) || fault == run.faults.end()) continue;
    const auto is_later = [&](const history::StepBegan* step) { return step->step > view->step && step->time <= fault->over(); };
    if (std::ranges::any_of(run.all<history::StepBegan>(), is_later)) found.push_back({{fault->injected, run.end}, {}, fault->id, false});
  }
  return found;
}

const ImpairmentKind steps_skipped{"steps_skipped",
                                   "From a disturbance `unseen` that lasts into another step, unless it hides revisions, to the end.",
                                   find_steps_skipped};

Impairments find_steps_hurried(const JudgedRun& run) {
  const auto* const began = run.last<operators::TrialBegan>();
  Impairments found;
  for (const auto* const step : run.all<history::StepBegan>()) {
    if (began != nullptr && began->disturbed && step->step > 1) {
      found.push_back({{step->time, step->time + check::hot_loop_window}, {}, "step " + std::to_string(step->step), false});
    }
  }
  return found;
}

const ImpairmentKind steps_hurried{"steps_hurried", "The first 10 s of each step after the first, in a disturbed trial.",
                                   find_steps_hurried};

Impairments find_crowded_outages(const JudgedRun& run) {
  const auto* const began = run.last<operators::TrialBegan>();
  const auto breaks_cluster = [](const FaultInterval& fault) { return !fault.is_mishap() && !fault.targets.empty(); };
  if (began == nullptr || run.header.driver != "process" || std::ranges::any_of(run.faults, breaks_cluster)) return {};
  Impairments found;
  for (const char* const layer : {"etcd", "api"}) {
    for (const Interval outage : run.outages(layer)) {
      if (outage.end > began->time) {
        found.push_back({{std::max(outage.begin, began->time), outage.end}, {}, "an overloaded machine", false});
      }
    }
  }
  return found;
}

const ImpairmentKind crowded_outages{"crowded_outages",
                                     "While etcd or the API does not answer, in a trial on the driver `process` whose steps hit no node.",
                                     find_crowded_outages};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "undisturbed_too",
       .because = "The undisturbed runs fail with the same symptom. They report it once, so that it does not hide what each trial finds.",
       .covers = {{&no_panic, ""},
                  {&no_stuck_finalizer, ""},
                  {&no_orphan, "owner_gone"},
                  {&only_lease_holder_writes, ""},
                  {&no_hot_loop, ""},
                  {&no_forbidden_call, ""},
                  {&comes_to_rest, ""},
                  {&no_traces_left, "cordon"}},
       .impairment = &undisturbed_symptoms,
       .scope = Scope::subject},
      {.name = "replicas_follow",
       .because = "Any controller with a cache applies an older specification while it sees one, and a node that restarts may lose its "
                  "pods. Kubernetes may then replace pods, and the controller may create an object and delete it again.",
       .covers = {{&no_extra_create_or_delete, "replica"}, {&no_extra_create_or_delete, "taken_back"}},
       .impairment = &replicas_unsettled},
      {.name = "older_spec_followed",
       .because = "A controller that sees an older specification of the same owner removes what was added since. That still counts for a "
                  "delete without a precondition, and for claims and Secrets.",
       .covers = {{&no_extra_create_or_delete, "older_spec"}},
       .impairment = &replicas_unsettled},
      {.name = "conflicts_while_behind",
       .because = "An update from a cache that is behind always conflicts, and client libraries retry that several times within each "
                  "backoff. More than three times the limit still counts.",
       .covers = {{&no_hot_loop, "conflicts"}},
       .impairment = &views_behind,
       .scope = Scope::subject,
       .after = {.fixed = 1s}},
      {.name = "collected_while_behind",
       .because = "A controller that still sees a deleted owner creates its dependents as often as the garbage collector removes them. "
                  "More than three calls for each of those still count.",
       .covers = {{&no_hot_loop, "collected"}},
       .impairment = &views_behind,
       .scope = Scope::subject,
       .after = {.fixed = 1s}},
      {.name = "collector_busy_while_behind",
       .because =
           "Kubernetes writes as well for each dependent that such a controller creates. The API must rest apart from those moments.",
       .covers = {{&api_writes_bounded, "collected"}},
       .impairment = &views_behind,
       .after = {.fixed = 1s}},
      {.name = "steps_in_a_row",
       .because = "A trial goes on as soon as a step has the right result, so the calls of several steps add up. Too many calls within one "
                  "step still count, and so do writes after its last change.",
       .covers = {{&no_hot_loop, "several_steps"}, {&api_writes_bounded, "several_steps"}},
       .impairment = &steps_hurried},
      {.name = "shorter_history",
       .because = "A controller keeps no revision of a specification that it never saw, and numbers the others differently. A history that "
                  "lacks a revision of another step, is longer, repeats a number, or has other contents, labels, statuses, another owner "
                  "or another newest revision still counts. So does a number in a status that the missing revisions do not explain.",
       .covers = {{&same_end_state, "history"}},
       .impairment = &steps_skipped},
      {.name = "host_overloaded",
       .because = "Many trials share one machine, so health checks can time out. That says nothing about the controller.",
       .covers = {{&no_outage_without_cause, "etcd"},
                  {&no_outage_without_cause, "api"},
                  {&recovery_within_limit, "not_recovered"},
                  {&redundancy_restored, "not_whole"},
                  {&steady_state_after, "not_regained"}},
       .impairment = &crowded_outages,
       .leaves_doubt = true},
  };
}

}  // namespace skidpad::suites::trials
