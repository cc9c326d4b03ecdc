// Whether the cluster was in its steady state before the faults and after them, according to the runner's checks.
#include "harness/history/controller_calls.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using history::SteadyStateLook;

/// Notes each condition, and returns those that do not hold: ": nodes_ready 7 of 8".
std::string note_conditions(const SteadyStateLook& look, Findings& found) {
  std::string missing;
  for (const SteadyStateLook::Condition& condition : look.conditions) {
    if (!condition.ok) {
      missing += (missing.empty() ? ": " : ", ") + condition.name + (condition.observed.empty() ? "" : " " + condition.observed);
    }
    found.notes.push_back(condition.name + (condition.ok ? ": holds" : ": does not hold") +
                          (condition.observed.empty() ? "" : ", " + condition.observed) +
                          (condition.expected.empty() ? "" : " (expected " + condition.expected + ")"));
  }
  return missing;
}

/// Finds a condition that holds vacuously: "all" pods are Ready if there are none.
std::string condition_on_nothing(const SteadyStateLook& look) {
  const auto empty = std::ranges::find(look.conditions, "0 of 0", &SteadyStateLook::Condition::observed);
  return empty == look.conditions.end() ? "" : empty->name + " counts 0 of 0, so it shows nothing";
}

/// The gaps of a probe that never succeeded prove nothing.
std::string probe_without_success(const JudgedRun& run) {
  for (const auto& [name, interval] : run.expected.probe_interval) {
    const auto probe = std::ranges::find(run.probes, name, &ProbeSummary::probe);
    if (probe == run.probes.end()) return "probe " + name + " has no samples";
    if (probe->answered == 0) return "probe " + name + " never succeeded: " + probe->gaps.front().first_error;
  }
  return "";
}

/// Never fails the run: a cluster that was never healthy proves nothing about how it recovers.
Findings judge_before(const JudgedRun& run) {
  Findings found;
  const SteadyStateLook* last = nullptr;
  std::string_view phase;
  std::set<std::string> disturbances;
  for (const Seen& event : run.events) {
    if (const auto* const began = event.as<history::PhaseBegan>()) phase = began->subject;
    if (const auto* const disturbed = event.as<history::Disturbed>()) disturbances.insert(disturbed->id);
    // In step 0, the steady state has to be reached in spite of the disturbances.
    if (run.fault_at(event) != nullptr && disturbances.contains(run.fault_at(event)->id)) continue;
    if (run.fault_at(event) != nullptr && phase == "create") {
      return found.nothing_to_judge("the first fault hit the cluster while it was created");
    }
    if (run.fault_at(event) != nullptr) break;
    if (const auto* const look = event.as<SteadyStateLook>(); look != nullptr && look->subject == "before") last = look;
  }
  if (last == nullptr) return found.cannot_tell("not checked before the first fault");
  const std::string missing = note_conditions(*last, found);
  if (!last->ok) return found.cannot_tell("does not hold at " + describe(last->time) + missing);
  if (std::string nothing = condition_on_nothing(*last); !nothing.empty()) return found.cannot_tell(std::move(nothing));
  if (std::string unproven = probe_without_success(run); !unproven.empty()) return found.cannot_tell(std::move(unproven));
  return found.held("holds at " + describe(last->time));
}

Findings judge_after(const JudgedRun& run) {
  Findings found;
  std::vector<const SteadyStateLook*> looks;
  for (const Seen& event : run.events) {
    if (const FaultInterval* const fault = run.fault_at(event); fault != nullptr && !fault->is_mishap()) looks.clear();
    if (const auto* const look = event.as<SteadyStateLook>(); look != nullptr && look->subject == "after") looks.push_back(look);
  }
  if (looks.empty()) return found.cannot_tell("not checked after the last fault");
  const SteadyStateLook& last = *looks.back();
  const std::string missing = note_conditions(last, found);
  if (!last.ok) found.missed({"not_regained", "cluster"}, {last.time, run.end}, "does not hold at " + describe(last.time) + missing);
  if (std::string nothing = condition_on_nothing(last); !nothing.empty()) return found.cannot_tell(std::move(nothing));
  // The runner records a second check once the state has held for as long as the scenario asks, and a silent node would have been noticed.
  const bool is_confirmed = looks.size() > 1 && looks[looks.size() - 2]->ok;
  return is_confirmed ? found.held("holds at " + describe(last.time))
                      : found.cannot_tell("held from " + describe(last.time) + ", but the run ended before that was confirmed");
}

}  // namespace

const GuaranteeType guarantee::steady_state_before{
    .name = "steady_state_before",
    .claim = "The cluster was in its steady state before the first fault",
    .details = "Reads `steady_state`. If the cluster never reached its steady state, or a probe never succeeded, the run is unknown.",
    .extent = Extent::outcome,
    .judge_faults = judge_before};

const GuaranteeType guarantee::steady_state_after{
    .name = "steady_state_after",
    .claim = "The steady state was regained and held to the end",
    .details =
        "Reads `steady_state`. A cluster has not recovered at its deadline if it has had no ready API server for "
        "`node_monitor_grace_period`, or no leading controller-manager for that time plus `leader_lease_duration`, whatever its nodes and "
        "pods last reported.",
    .extent = Extent::outcome,
    .judge_faults = judge_after,
    .traits = about_recovery};

}  // namespace skidpad::suites::core
