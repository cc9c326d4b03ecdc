// Whether the faults of a run were injected as declared: all of them, at the moment they waited for, confirmed by independent witnesses,
// and reverted. Otherwise the cluster was not put to the test, and the verdict is unknown.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_recorded(const JudgedRun& run) {
  Findings found;
  // faults_made judges faults that are known not to have been injected, and record_complete judges a run that ended early.
  if (!run.expected.faults || run.last<history::FaultNotMade>() != nullptr || !run.is_whole()) return found.left_out();
  std::multiset<std::string> missing(run.expected.faults->begin(), run.expected.faults->end());
  for (const FaultInterval& fault : run.faults) {
    if (const auto known = missing.find(fault.kind); known != missing.end()) missing.erase(known);
  }
  if (missing.empty()) return found.left_out();
  return found.cannot_tell("the scenario injects " + counted(run.expected.faults->size(), "fault") + ", and the record has no " +
                           listed({missing.begin(), missing.end()}));
}

Findings judge_made(const JudgedRun& run) {
  Findings found;
  for (const auto* const fault : run.all<history::FaultNotMade>()) found.notes.push_back(fault->subject + ": " + fault->reason);
  if (!found.notes.empty()) return found.cannot_tell(counted(found.notes.size(), "fault") + " not made; " + found.notes.front());
  for (const FaultInterval& fault : run.faults) {
    if (fault.trigger) found.notes.push_back(fault.id + ": " + fault.trigger->when + ", " + fault.trigger->seen);
  }
  if (!found.notes.empty()) return found.held(counted(found.notes.size(), "fault") + " injected on a trigger");
  return std::ranges::count(run.expected.guarantees, "faults_made") > 0 ? found.nothing_to_judge("the run ended before their trigger fired")
                                                                        : found.left_out();
}

Findings judge_witnessed(const JudgedRun& run) {
  Findings found;
  if (run.faults.empty()) return found.nothing_to_judge("no fault in this run");
  std::vector<std::string> unproven;
  std::string of_pods;  ///< why a fault has missed the pods of its selector
  for (const FaultInterval& fault : run.faults) {
    const std::string who = fault.id + " (" + fault.kind + (fault.targets.empty() ? "" : " on " + listed(fault.targets)) + ")";
    bool confirmed = false, denied = false;
    for (const history::Witness& witness : fault.witnesses) {
      if (!witness.independent && !fault.is_mishap()) continue;  // nobody but the simulator or the proxy sees a single call
      (witness.confirmed ? confirmed : denied) = true;
      if (!witness.confirmed && of_pods.empty() && !fault.blast_radius.empty() && fault.blast_radius.back().starts_with("Pod/")) {
        of_pods = "; " + witness.evidence;
      }
      found.notes.push_back(who + ": " + witness.name + (witness.confirmed ? " confirms" : " denies") +
                            (witness.evidence.empty() ? "" : ": " + witness.evidence));
    }
    if (!confirmed && !denied) found.notes.push_back(who + ": no independent witness");
    if (!confirmed || denied) unproven.push_back(fault.id);
  }
  if (!unproven.empty()) {
    return found.cannot_tell(std::to_string(unproven.size()) + " of " + counted(run.faults.size(), "fault") +
                             " not proven to have happened: " + listed(unproven) + of_pods);
  }
  for (const auto* const hit : run.all<history::CallsHit>()) {
    if (std::ranges::all_of(hit->calls, [](const auto& calls) { return calls.second == 0; })) {
      return found.cannot_tell(hit->subject + " affected no call");
    }
  }
  return found.held(counted(run.faults.size(), "fault") + " witnessed");
}

Findings judge_healed(const JudgedRun& run) {
  Findings found;
  for (const auto* const fault : run.all<history::FaultNotHealed>()) {
    found.notes.push_back("at " + describe(fault->time) + ": " + fault->subject + ": " + fault->reason);
  }
  if (!found.notes.empty()) {
    return found.cannot_tell(counted(found.notes.size(), "fault") + " could not be reverted; " + found.notes.front());
  }
  const auto healed =
      static_cast<std::size_t>(std::ranges::count_if(run.faults, [](const FaultInterval& fault) { return fault.healed.has_value(); }));
  return healed == 0 ? found.nothing_to_judge("no fault was temporary") : found.held(counted(healed, "fault") + " reverted");
}

}  // namespace

const GuaranteeType guarantee::faults_recorded{
    .name = "faults_recorded",
    .claim = "The record contains every fault of the scenario",
    .when = "a fault is missing from the record",
    .details = "Compares `fault_injected` with `expectations.faults` in run.json. A missing fault makes the run unknown.",
    .extent = Extent::outcome,
    .judge_faults = judge_recorded};

const GuaranteeType guarantee::faults_made{.name = "faults_made",
                                           .claim = "Every fault that waits for a trigger was injected",
                                           .when = "a fault waits for a trigger",
                                           .details =
                                               "Reads `fault_injected` and `fault_not_made`. The run is unknown if a trigger did not fire "
                                               "or an optional fault could not be injected.",
                                           .extent = Extent::outcome,
                                           .judge_faults = judge_made};

const GuaranteeType guarantee::faults_witnessed{
    .name = "faults_witnessed",
    .claim = "Every fault was confirmed by a witness that is independent of the injection",
    .when = "there are faults",
    .details =
        "Reads `fault_witness`. The run is unknown if a fault has no independent witness, a witness contradicts it, or a fault on calls "
        "affected none. A mishap, or a disturbance of a trial, is recorded as a fault of kind `mishap_HOW`, and the report of the "
        "simulator or the proxy is enough for it.",
    .extent = Extent::outcome,
    .judge_faults = judge_witnessed};

const GuaranteeType guarantee::faults_healed{
    .name = "faults_healed",
    .claim = "Every temporary fault was reverted",
    .when = "there are temporary faults",
    .details = "Reads `fault_healed` and `fault_not_healed`. The run is unknown if a fault could not be reverted.",
    .extent = Extent::outcome,
    .judge_faults = judge_healed};

}  // namespace skidpad::suites::core
