// What explains an outage of a user's workload, Service or probe.
#include "harness/check/impairments.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Duration time_to_notice(const JudgedRun& run) { return 2 * run.timers.node_monitor_grace_period + 10s; }

/// The end of the trouble that a hit has led to: that which began during it, or else the first in the time that a cluster needs to notice.
Duration recovered_once(const JudgedRun& run, Interval hit, const std::vector<Interval>& troubles) {
  const Duration noticed_by = hit.end + time_to_notice(run);
  std::optional<Duration> end;
  for (const Interval time : troubles) {
    if (time.end >= hit.begin && time.begin <= (end ? hit.end + heard_late_max : noticed_by)) end = time.end;
  }
  return std::max(hit.end, end.value_or(hit.end));
}

/// An outage that a step begins is the step's, also while an earlier fault is still felt.
Interval until_step(const JudgedRun& run, Interval time, const std::vector<Interval>& outages) {
  for (const FaultInterval& step : run.faults) {
    if (!step.is_step() || !time.contains(step.injected)) continue;
    const auto outage = std::ranges::lower_bound(outages, step.injected, {}, &Interval::begin);
    if (outage != outages.end() && outage->begin <= step.injected + 1s) return {time.begin, step.injected};
  }
  return time;
}

Impairments find_subjects_reached(const JudgedRun& run) {
  const Impairments everywhere = run.impairments(impairment::control_plane_impaired) + during(run, Effects{Effect::services_hit});
  Impairments found;
  for (const auto& entry : run.subjects) {
    const Subject& subject = entry.second;
    Periods node_away;
    for (const auto* const state : subject.states) node_away.set(state->time, state->node_away && state->is_degraded());
    const auto until_healthy = [&](const Impairment& hit) {
      return Impairment{until_step(run, {hit.time.begin, recovered_once(run, hit.time, subject.degraded)}, subject.down), {subject.id}, hit.cause};
    };
    const auto has_reached = [&subject](const FaultInterval& fault) { return std::ranges::count(subject.last().faults, fault.id) > 0; };
    for (const Impairment& hit : during(run, has_reached) + seen_as("the loss or drain of a node", node_away.until(run.end))) {
      if (subject.is_workload()) found.push_back(until_healthy(hit));
    }
    // These stop no pod, but keep one that is missing from coming back.
    for (const Impairment& hit : everywhere) {
      if (!subject.is_workload() || !touches_any(subject.degraded, hit.time) || is_caused_by(run, hit, Effect::barely_felt)) continue;
      found.push_back(until_healthy(hit));
    }
  }
  return found;
}

const ImpairmentKind subject_reached{
    "subject_reached",
    "A fault hits a workload's pods or their nodes, such a node is lost or drained, or the control plane, DNS or the registry is hit "
    "while a pod is missing. Lasts until the workload has been healthy once, or a step takes it down.",
    find_subjects_reached};

Impairments find_dependencies_hit(const JudgedRun& run) {
  const auto is_felt = [](const FaultInterval& fault) { return !fault.is_step() && !fault.effects.has_any({Effect::barely_felt, Effect::time_skipped}); };
  std::vector<Impairment> hits = during(run, is_felt) + run.impairments(impairment::api_outage);
  for (const Impairment& reached : run.impairments(subject_reached)) {
    const auto same = std::ranges::find_if(hits, [&](const Impairment& hit) { return hit.cause == reached.cause && hit.time.touches(reached.time); });
    if (same == hits.end()) hits.push_back(reached);
    else same->time = {std::min(same->time.begin, reached.time.begin), std::max(same->time.end, reached.time.end)};
  }
  Impairments found;
  const auto add = [&](const std::string& name, const std::vector<Interval>& outages) {
    if (outages.empty()) return;
    for (const Impairment& hit : hits) {
      const Interval time{hit.time.begin, std::max(recovered_once(run, hit.time, outages), hit.time.end + time_to_notice(run))};
      found.push_back({run.subjects.contains(name) ? until_step(run, time, outages) : time, {name}, hit.cause});
    }
  };
  for (const auto& [id, subject] : run.subjects) {
    if (!subject.last().stand_in || run.last<history::CallsBegan>() != nullptr) add(id, subject.down);
  }
  for (const ProbeSummary& probe : run.probes) add(probe.probe, probe.gap_times());
  return found;
}

const ImpairmentKind dependency_hit{
    "dependency_hit",
    "A fault is in force, or a workload that it reached has not recovered. Lasts for two grace periods and 10 s more, "
    "or until your probe or program has worked once again. "
    "Steps and slight delays do not count, and a stand-in depends on nothing but your controllers.",
    find_dependencies_hit};

}  // namespace

std::vector<Waiver> subject_waivers() {
  return {
      {.name = "pods_reached",
       .because = "The fault itself stopped the workload's pods.",
       .covers = {{&guarantee::no_outage_without_cause, "subject"}},
       .impairment = &subject_reached,
       .scope = Scope::subject},
      {.name = "dependency_down",
       .because = "skidpad does not know what your programs and probes depend on.",
       .covers = {{&guarantee::no_outage_without_cause, "subject"}},
       .impairment = &dependency_hit,
       .scope = Scope::subject,
       .before = {.fixed = 3s}},
  };
}

}  // namespace skidpad::suites::core
