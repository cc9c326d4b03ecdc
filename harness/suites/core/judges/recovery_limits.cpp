// Whether the cluster became healthy again, within the time that the scenario and the timers allow.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// The layers and the probes are observed throughout the run. Other conditions of a steady state are checked only after all faults have
/// been injected.
std::string condition_seen_too_late(const JudgedRun& run, Duration limit) {
  constexpr std::string_view followed[] = {"nodes_ready", "pods_ready", "etcd_healthy", "api_servers_ready", "objects", "probe_success"};
  const auto* const last = run.last<history::SteadyStateLook>();
  if (last == nullptr || !run.recovery.steady_again || run.recovery.since_fault(*run.recovery.steady_again) <= limit) return "";
  const auto other =
      std::ranges::find_if(last->conditions, [&](const auto& condition) { return std::ranges::count(followed, condition.name) == 0; });
  return other == last->conditions.end() ? "" : other->name;
}

Findings judge_recovery_time(const JudgedRun& run) {
  Findings found;
  const Recovery& recovery = run.recovery;
  if (!recovery.injected) return found.nothing_to_judge("no fault in this run");
  const std::optional<Duration> limit = recovery_limit(run.expected, run.floor);
  if (run.floor) {
    found.notes.push_back("timers in force allow " + describe(run.floor->shortest) + " at the least and explain " +
                          describe(run.floor->longest));
    for (const FloorTerm& term : run.floor->terms) {
      found.notes.push_back(term.phase + ": " + term.what + ", " + describe(term.shortest) + " to " + describe(term.longest));
    }
  }
  if (!recovery.missing.empty()) {
    const Duration waited = recovery.since_fault(run.end);
    found.missed({"not_recovered", "cluster"}, {*recovery.injected, run.end},
                 "not recovered " + describe(waited) + " after the fault, when the record ends: " + listed(recovery.missing));
    // A run that broke off in the middle of a fault was waiting for the harness, not for the cluster.
    const bool is_fault_unfinished = run.faults.back().witnesses.empty();
    found.violations.back().by_absence =
        !limit || (is_fault_unfinished ? recovery.since_fault(run.faults.back().injected) : waited) <= *limit;
    return found.cannot_tell("not recovered");
  }
  if (!recovery.steady_again && !run.is_whole()) return found.cannot_tell("the record ends before the steady state was checked again");
  std::string reason = "the faults disturbed nothing that the run watches";
  if (recovery.recovered) {
    reason = "recovered in " + describe(*recovery.recovery_time) + (run.floor ? ", floor " + describe(run.floor->shortest) : "");
  }
  if (!limit) return found.nothing_to_judge(reason + ", no limit is set");
  if (recovery.recovered) {
    reason += ", limit " + describe(*limit);
    const bool has_missed_deadline = run.expected.deadline && *recovery.recovery_time > *run.expected.deadline;
    found.added_up({has_missed_deadline ? "deadline" : "limit", "cluster"},
                   without({*recovery.injected, *recovery.recovered}, recovery.pauses), *limit, reason);
  }
  if (const std::string unseen = condition_seen_too_late(run, *limit); !unseen.empty()) {
    return found.cannot_tell("there was no check of " + unseen + " within the limit of " + describe(*limit));
  }
  return found.held(std::move(reason));
}

/// The report names a phase only where the scenario sets a limit for it.
template <Phase phase>
Findings judge_phase(const JudgedRun& run) {
  Findings found;
  const auto within = run.expected.phases_within.find(std::string(name(phase)));
  if (within == run.expected.phases_within.end()) return found.left_out();
  if (!run.recovery.injected) return found.nothing_to_judge("no fault in this run");
  const auto reached = run.recovery.milestones.find(phase);
  if (reached == run.recovery.milestones.end()) {
    found.missed({"never", "cluster"}, {*run.recovery.injected, run.end}, "never seen, limit " + describe(within->second));
    return found.cannot_tell("never seen");
  }
  std::string reason = describe(run.recovery.since_fault(reached->second.time)) + " after the fault, limit " + describe(within->second);
  found.notes.push_back(reached->second.evidence);
  found.added_up({"late", "cluster"}, without({*run.recovery.injected, reached->second.time}, run.recovery.pauses), within->second, reason);
  return found.held(std::move(reason));
}

Findings judge_redundancy(const JudgedRun& run) {
  Findings found;
  if (!run.recovery.injected) return found.nothing_to_judge("no fault in this run");
  std::set<std::string> unseen(run.expected.layers_restored.begin(), run.expected.layers_restored.end());
  for (const LayerRecovery& layer : run.recovery.layers) {
    if (!layer.is_judged) continue;
    unseen.erase(layer.layer);
    found.notes.push_back(layer.layer + ": " + std::to_string(layer.wanted) + " before, lowest " + std::to_string(layer.lowest) + ", now " +
                          std::to_string(layer.last));
    if (!layer.is_whole) {
      found.missed({"not_whole", layer.layer}, {run.end, run.end},
                   "not fully healthy at the end: " + layer.layer + " " + std::to_string(layer.last) + "/" + std::to_string(layer.wanted));
    }
  }
  if (!unseen.empty()) return found.cannot_tell("never watched: " + listed({unseen.begin(), unseen.end()}));
  return found.notes.empty() ? found.cannot_tell("no layer was watched")
                             : found.held(counted(found.notes.size(), "layer") + " fully healthy at the end");
}

template <Phase phase>
constexpr GuaranteeType phase_in_time(std::string_view name, std::string_view claim) {
  return {.name = name,
          .claim = claim,
          .when = "`expect` limits that phase",
          .details = phase < Phase::converged ? "Measured in the layer that the fault affects." : "Measured across all layers.",
          .extent = Extent::outcome,
          .judge_faults = judge_phase<phase>};
}

}  // namespace

const GuaranteeType guarantee::recovery_within_limit{
    .name = "recovery_within_limit",
    .claim = "The steady state, every layer and every probe recovered in time",
    .when = "there are faults",
    .details = "Compares the recovery time with `expect.recovered_within` and the deadline.",
    .extent = Extent::outcome,
    .judge_faults = judge_recovery_time,
    .traits = about_recovery};

const GuaranteeType guarantee::detected_in_time =
    phase_in_time<Phase::detected>("detected_in_time", "The recovery phase \"detected\" was reached in time");
const GuaranteeType guarantee::decided_in_time =
    phase_in_time<Phase::decided>("decided_in_time", "The recovery phase \"decided\" was reached in time");
const GuaranteeType guarantee::acted_in_time =
    phase_in_time<Phase::acted>("acted_in_time", "The recovery phase \"acted\" was reached in time");
const GuaranteeType guarantee::converged_in_time =
    phase_in_time<Phase::converged>("converged_in_time", "The recovery phase \"converged\" was reached in time");
const GuaranteeType guarantee::redundancy_back_in_time =
    phase_in_time<Phase::redundancy_back>("redundancy_back_in_time", "The recovery phase \"redundancy_back\" was reached in time");

const GuaranteeType guarantee::redundancy_restored{
    .name = "redundancy_restored",
    .claim = "Every layer regained its full redundancy",
    .when = "there are faults",
    .details = "Compares the number of healthy members of each layer at the first fault and at the end.",
    .extent = Extent::outcome,
    .judge_faults = judge_redundancy,
    .traits = about_recovery};

}  // namespace skidpad::suites::core
