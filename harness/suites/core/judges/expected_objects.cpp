// Whether the checks of `expect.objects` held: at the end, from some time on, or always.
#include "harness/history/object_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using history::ExpectedObjects;

/// The time from which the check had to hold; none if only at the end.
std::optional<Duration> objects_due_from(const ExpectedObjects& check, Duration first_fault) {
  if (!check.always && check.within == Duration::zero()) return std::nullopt;
  return first_fault + check.within;
}

std::string what_was_wrong(const JudgedRun& run, const ExpectedObjects& state, Duration time) {
  const auto subject = run.subjects.find(state.about);
  if (subject == run.subjects.end() || !subject->second.is_workload() || !subject->second.at(time).is_degraded()) return state.observed;
  const history::SubjectSeen& seen = subject->second.at(time);
  return subject_title(state.about) + " (" + std::to_string(seen.ready) + " of " + std::to_string(seen.wanted) + " ready): " + seen.why;
}

/// Returns where evidence is missing, or "". @param states  of one check, in order
std::string judge_object_states(const std::vector<const ExpectedObjects*>& states, Duration first_fault, const JudgedRun& run,
                                Findings& found) {
  const ExpectedObjects& last = *states.back();
  const std::string& name = last.subject;
  const std::optional<Duration> due = objects_due_from(last, first_fault);
  if (last.last && last.holds == false) {
    found.missed({.rule = "at_the_end", .subject = name, .about = last.about}, {last.time, run.end},
                 name + " does not hold at the end: " + last.observed);
    return "";
  }
  std::string doubt;
  if (due && states.front()->time > *due) doubt = name + " was not watched from " + describe(*due) + " on";
  for (std::size_t i = 0; due && i < states.size(); ++i) {
    const Interval time{std::max(states[i]->time, *due), i + 1 < states.size() ? states[i + 1]->time : states[i]->time};
    if (time.end < *due || states[i]->holds == true) continue;
    const std::string rule = last.always ? " must always hold" : " must hold from " + describe(last.within) + " after the first fault on";
    if (states[i]->holds) {
      found.within({.rule = last.always ? "interrupted" : "late", .subject = name, .about = states[i]->about}, time,
                   name + rule + ", but did not until " + describe(time.end - first_fault) +
                       " after the fault: " + what_was_wrong(run, *states[i], time.begin));
    } else {
      doubt = name + " at " + describe(time.begin) + ": " + states[i]->observed;
    }
  }
  if (!last.last) return name + " was not checked at the end";
  if (!last.holds) return name + " at the end: " + last.observed;
  if (found.violations.empty()) found.notes.push_back(name + " holds at the end: " + last.observed);
  return doubt;
}

Findings judge_expected_objects(const JudgedRun& run) {
  Findings found;
  std::map<std::string, std::vector<const ExpectedObjects*>> checks;
  for (const ExpectedObjects* const state : run.all<ExpectedObjects>()) checks[state->subject].push_back(state);
  if (checks.empty()) return found.left_out();
  // A fault during the creation of the cluster comes before there are any objects.
  const Duration first_fault = std::max(run.recovery.injected.value_or(run.end), run.phase("faults").value_or(Duration::zero()));
  std::string doubt;
  for (const auto& [name, states] : checks) {
    if (std::string missing = judge_object_states(states, first_fault, run, found); doubt.empty()) doubt = std::move(missing);
  }
  return doubt.empty() ? found.held(counted(checks.size(), "check") + " held") : found.cannot_tell(std::move(doubt));
}

}  // namespace

const GuaranteeType guarantee::objects_as_expected{
    .name = "objects_as_expected",
    .claim = "The objects were as the scenario expects",
    .when = "`expect.objects` is set",
    .details =
        "Each check must hold at the end, when its objects are read once more. With `within` it must hold from that time after the first "
        "fault on, and with `always` from the first fault on. If its objects could not be read at such a time, the result is unknown.",
    .extent = Extent::outcome,
    .judge_faults = judge_expected_objects,
    .traits = about_recovery | about_the_end};

}  // namespace skidpad::suites::core
