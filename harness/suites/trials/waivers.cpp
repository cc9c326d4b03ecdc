// What a trial need not answer for.
#include "harness/check/undisturbed/learned.hpp"
#include "harness/suites/core/own_conduct.hpp"
#include "harness/suites/trials/judges.hpp"

namespace skidpad::suites::trials {
namespace {

Impairments find_undisturbed_symptoms(const JudgedRun& run) {
  const auto* const began = run.last<TrialBegan>();
  if (began == nullptr || !began->disturbed || began->decoded() == nullptr) return {};
  return {{{Duration(), run.end}, began->decoded()->learned().symptoms, "the undisturbed runs", false}};
}

const ImpairmentKind undisturbed_symptoms{"undisturbed_symptoms", "The whole of a disturbed trial, for each symptom that its undisturbed runs have.", find_undisturbed_symptoms};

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

const ImpairmentKind replicas_unsettled{"replicas_unsettled", "From the disturbance `old_view` or `node_restarts` to the first rest after it.", find_replicas_unsettled};

}  // namespace

std::vector<Waiver> waivers() {
  using namespace guarantee;
  using namespace core::guarantee;
  return {
      {.name = "undisturbed_too",
       .because = "The undisturbed runs fail with the same symptom. They report it once, so that it does not hide what each trial finds.",
       .covers = {{&no_panic, ""}, {&no_stuck_finalizer, ""}, {&no_orphan, "owner_gone"}, {&only_lease_holder_writes, ""}, {&no_hot_loop, ""}, {&no_forbidden_call, ""}, {&comes_to_rest, ""}},
       .impairment = &undisturbed_symptoms,
       .scope = Scope::subject},
      {.name = "replicas_follow",
       .because = "Any controller with a cache applies an older specification while it sees one, and a node that restarts may lose its pods. Kubernetes then replaces pods; what the controller deletes itself still counts.",
       .covers = {{&no_extra_create_or_delete, "replica"}},
       .impairment = &replicas_unsettled},
  };
}

}  // namespace skidpad::suites::trials
