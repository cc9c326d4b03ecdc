#include "harness/suites/core/step_outages.hpp"

namespace skidpad::suites::core {
namespace {

std::vector<Interval> outages_named(const JudgedRun& run, const std::string& name) {
  if (run.subjects.contains(name)) return run.subjects.at(name).down;
  const auto probe = std::ranges::find(run.probes, name, &ProbeSummary::probe);
  return probe == run.probes.end() ? std::vector<Interval>() : probe->gap_times();
}

using StepWrites = std::vector<const history::SubjectWritten*>;

/// Whether the step wrote to the subject `name` or, if `name` is a probe, to a subject that it probes.
bool is_changed_by(const JudgedRun& run, const StepWrites& writes, const std::string& name, const FaultInterval& step) {
  return std::ranges::any_of(writes, [&](const auto* write) {
    const bool is_it =
        write->subject == name || (run.subjects.contains(write->subject) && run.subjects.at(write->subject).probes.contains(name));
    return is_it && Interval{step.injected, step.over()}.contains(write->time);
  });
}

std::vector<Interval> mixed_outages(const JudgedRun& run, const StepWrites& writes, const Impairment& hit) {
  const std::string& name = hit.nodes.front();
  const auto fault = std::ranges::find(run.faults, hit.cause, &FaultInterval::id);
  const bool has_an_end =
      fault != run.faults.end() && (fault->healed || !fault->effects.has_any({Effect::power_lost, Effect::machine_gone}));
  const Duration over = has_an_end ? fault->over() : run.end;
  std::vector<Interval> mixed;
  for (const FaultInterval& step : run.faults) {
    if (!step.is_step()) continue;
    const bool is_changed = is_changed_by(run, writes, name, step);
    for (const Interval outage : outages_named(run, name)) {
      const bool follows_step = Interval{step.injected, step.injected + heard_late_max}.contains(outage.begin);
      const bool is_steps_first = outage.begin < hit.time.begin || (is_changed && outage.begin <= step.injected + 1s);
      // A step may take effect late, and through objects that no pod names.
      const bool follows_both = hit.time.begin < step.injected && step.injected <= outage.begin;
      if ((follows_step && is_steps_first) || follows_both) mixed.push_back(outage);
      else if (is_changed && step.injected > over && outage.contains(step.injected)) mixed.push_back({step.injected, outage.end});
    }
  }
  return merged_within(hit.time, mixed);
}

}  // namespace

Interval until_step(const JudgedRun& run, Interval time, const std::vector<Interval>& outages) {
  for (const FaultInterval& step : run.faults) {
    if (!step.is_step() || !time.contains(step.injected)) continue;
    const auto outage = std::ranges::lower_bound(outages, step.injected, {}, &Interval::begin);
    if (outage != outages.end() && outage->begin <= step.injected + 1s) return {time.begin, step.injected};
  }
  return time;
}

Interval until_probed_step(const JudgedRun& run, Interval time, Duration over, const std::vector<Interval>& outages) {
  for (const FaultInterval& step : run.faults) {
    if (!step.is_step() || !time.contains(step.injected) || step.injected < time.begin + heard_late_max) continue;
    const Interval begins{step.injected - 1s, step.injected > over ? time.end : step.injected + heard_late_max};
    const auto outage = std::ranges::find_if(outages, [begins](Interval one) { return begins.contains(one.begin); });
    if (outage != outages.end()) return {time.begin, outage->begin};
  }
  return time;
}

SplitByCause split_by_cause(const JudgedRun& run, const Impairments& hits) {
  const StepWrites writes = run.all<history::SubjectWritten>();
  SplitByCause split;
  for (const Impairment& hit : hits) {
    const std::vector<Interval> mixed = mixed_outages(run, writes, hit);
    for (const Interval time : mixed) split.mixed.push_back({time, hit.nodes, hit.cause});
    for (const Interval time : without(hit.time, mixed)) split.of_faults.push_back({time, hit.nodes, hit.cause});
  }
  return split;
}

}  // namespace skidpad::suites::core
