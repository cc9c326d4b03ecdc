// What explains an outage of a workload, a Service or a probe.
#include "harness/check/impairments.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/suites/core/step_outages.hpp"

namespace skidpad::suites::core {
namespace {

Duration time_to_notice(const JudgedRun& run) { return 2 * run.timers.node_monitor_grace_period + 10s; }

/// When the degradation that `hit` caused has ended. That is the one that began during the hit, or else the first one within the time that
/// a cluster needs to notice the hit.
Duration recovered_once(const JudgedRun& run, Interval hit, const std::vector<Interval>& troubles) {
  const Duration noticed_by = hit.end + time_to_notice(run);
  std::optional<Duration> end;
  for (const Interval time : troubles) {
    if (time.end >= hit.begin && time.begin <= (end ? hit.end + heard_late_max : noticed_by)) end = time.end;
  }
  return std::max(hit.end, end.value_or(hit.end));
}

Impairments find_subjects_reached(const JudgedRun& run) {
  const Impairments everywhere = run.impairments(impairment::control_plane_impaired) + during(run, Effects{Effect::services_hit});
  Impairments found;
  for (const auto& entry : run.subjects) {
    const Subject& subject = entry.second;
    Periods node_away;
    for (const auto* const state : subject.states) node_away.set(state->time, state->node_away && state->is_degraded());
    const auto until_healthy = [&](const Impairment& hit) {
      return Impairment{
          until_step(run, {hit.time.begin, recovered_once(run, hit.time, subject.degraded)}, subject.down), {subject.id}, hit.cause};
    };
    const auto has_reached = [&subject](const FaultInterval& fault) { return std::ranges::count(subject.last().faults, fault.id) > 0; };
    for (const Impairment& hit : during(run, has_reached) + seen_as("the loss or drain of a node", node_away.until(run.end))) {
      if (subject.is_workload()) found.push_back(until_healthy(hit));
    }
    // These impairments stop no pod, but keep a missing pod from coming back.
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
    [](const JudgedRun& run) { return split_by_cause(run, find_subjects_reached(run)).of_faults; }};

Impairments find_dependencies_hit(const JudgedRun& run) {
  const auto is_felt = [](const FaultInterval& fault) {
    return !fault.is_step() && !fault.effects.has_any({Effect::barely_felt, Effect::time_skipped});
  };
  std::vector<Impairment> hits = during(run, is_felt) + run.impairments(impairment::api_outage);
  for (const Impairment& reached : run.impairments(subject_reached)) {
    const auto same =
        std::ranges::find_if(hits, [&](const Impairment& hit) { return hit.cause == reached.cause && hit.time.touches(reached.time); });
    if (same == hits.end()) hits.push_back(reached);
    else same->time = {std::min(same->time.begin, reached.time.begin), std::max(same->time.end, reached.time.end)};
  }
  Impairments found;
  const auto lasting = [&run](const Impairment& hit, const std::vector<Interval>& outages) {
    return Interval{hit.time.begin, std::max(recovered_once(run, hit.time, outages), hit.time.end + time_to_notice(run))};
  };
  const bool has_controllers = run.last<history::CallsBegan>() != nullptr;
  for (const auto& [id, subject] : run.subjects) {
    if (subject.down.empty() || (subject.last().stand_in && !has_controllers)) continue;
    for (const Impairment& hit : hits) found.push_back({until_step(run, lasting(hit, subject.down), subject.down), {id}, hit.cause});
  }
  for (const ProbeSummary& probe : run.probes) {
    const std::vector<Interval> gaps = probe.gap_times();
    for (const Impairment& hit : hits) {
      found.push_back({until_probed_step(run, lasting(hit, gaps), hit.time.end, gaps), {probe.probe}, hit.cause});
    }
  }
  return found;
}

const ImpairmentKind dependency_hit{
    "dependency_hit",
    "A fault is in force, or a workload that it reached has not recovered. Lasts for two grace periods and 10 s more, "
    "or until your probe or program has worked once again, but ends if a step takes that down. "
    "Steps and slight delays do not count, and a stand-in depends on nothing but your controllers.",
    [](const JudgedRun& run) { return split_by_cause(run, find_dependencies_hit(run)).of_faults; }};

/// When the cluster has noticed the loss of these nodes, and the workload has all its pods again.
Duration workload_moved(const JudgedRun& run, const Impairment& loss) {
  std::set<std::string> unnoticed(loss.nodes.begin(), loss.nodes.end());
  for (const Seen& event : run.events) {
    if (event.time < loss.time.begin || event.node() == nullptr || event.node()->is_healthy()) continue;
    unnoticed.erase(event.node()->name());
    if (!unnoticed.empty()) continue;
    const std::vector<Interval>& lacking = find_layer(run.recovery, "workload")->lacking;
    const auto lack = std::ranges::find_if(
        lacking, [&](Interval time) { return time.touches({event.time, event.time + run.timers.node_monitor_grace_period}); });
    return lack == lacking.end() ? event.time : lack->end;
  }
  return run.end;
}

Impairments hits_of_own_workload(const JudgedRun& run) {
  using enum history::Effect;
  std::set<std::string> hosts;
  for (const Seen& event : run.events) {
    if (event.workload_pod() != nullptr) hosts.insert(event.workload_pod()->node);
  }
  const auto counts = [&](const FaultInterval& fault) {
    const auto is_in_the_way = [&](const std::string& node) {
      if (hosts.contains(node)) return fault.effects.has_any({member_slowed, packets_spoiled});
      return fault.effects.has(packets_spoiled) && !run.is_control_plane(node);
    };
    const bool deletes_pods = fault.effects.has(pods_deleted) && fault.process.empty();
    return deletes_pods || fault.effects.has_any({node_drained, workload_changed, services_hit}) ||
           std::ranges::any_of(fault.targets, is_in_the_way);
  };
  Impairments hits = run.impairments(impairment::node_lost) + during(run, counts);
  std::erase_if(hits, [&run](const Impairment& hit) { return is_caused_by(run, hit, barely_felt); });
  for (Impairment& hit : hits) {
    if (is_caused_by(run, hit, machine_gone)) hit.time.end = workload_moved(run, hit);
  }
  return hits;
}

/// Whether the fault hit only pods, and none of those behind the probe.
bool passes_by(const JudgedRun& run, const Impairment& hit, const std::string& probe) {
  const auto fault = std::ranges::find(run.faults, hit.cause, &FaultInterval::id);
  if (fault == run.faults.end() || fault->process != "workload") return false;
  bool is_known = false, reaches_others = false;
  for (const auto& [id, subject] : run.subjects) {
    const bool is_asked = subject.probes.contains(probe), is_reached = std::ranges::count(subject.last().faults, hit.cause) > 0;
    if (is_asked && is_reached) return false;
    is_known |= is_asked;
    reaches_others |= is_reached;
  }
  return is_known && reaches_others;
}

Impairments find_own_workload_hit(const JudgedRun& run) {
  std::map<std::string, std::vector<Interval>> gaps{{"workload", {}}};  ///< by client
  for (const history::Operation& request : run.operations) gaps.try_emplace(request.workload);
  for (const ProbeSummary& probe : run.probes) gaps[probe.probe] = probe.gap_times();
  Impairments found;
  const auto add = [&](const Impairment& hit, Duration noticed_within) {
    for (const auto& [client, outages] : gaps) {
      const Interval time = until_probed_step(run, {hit.time.begin, hit.time.end + noticed_within}, hit.time.end, outages);
      if (!passes_by(run, hit, client)) found.push_back({time, {client}, hit.cause});
    }
  };
  for (const Impairment& hit : hits_of_own_workload(run)) add(hit, time_to_notice(run));
  for (const Impairment& hit : run.impairments(impairment::api_stopped)) {
    add(hit, Span{.fixed = 10s, .leases = 1, .graces = 1}.under(run.timers));
  }
  return found;
}

const ImpairmentKind workload_hit{"workload_hit",
                                  "A fault affects nodes, their links, the cluster's DNS or the pods behind a Service of the scenario's "
                                  "`workload`, or stops an API server. "
                                  "Lasts for up to two grace periods and 10 s more, but ends if a step takes the Service down. A destroyed "
                                  "machine counts until its pods are replaced. "
                                  "Delays of up to 20 ms, losses of up to 1% and duplicates do not count.",
                                  [](const JudgedRun& run) { return split_by_cause(run, find_own_workload_hit(run)).of_faults; }};

const ImpairmentKind outage_mixed{
    "outage_mixed",
    "A fault comes on top of an outage that a step began, or a step changes a subject that is still down after a fault. "
    "A change of its ConfigMaps or Secrets counts too. "
    "Or a step follows a fault, and an outage begins after that step. "
    "That time is taken out of `subject_reached`, `dependency_hit` and `workload_hit`.",
    [](const JudgedRun& run) {
  return split_by_cause(run, find_subjects_reached(run) + find_dependencies_hit(run) + find_own_workload_hit(run)).mixed;
}};

Impairments find_replicas_absent(const JudgedRun& run) {
  Impairments found;
  for (const auto& [id, service] : run.subjects) {
    for (const std::string& workload : service.began_without_replicas() ? service.last().workloads : std::vector<std::string>()) {
      if (!run.subjects.contains(workload)) continue;
      const auto& states = run.subjects.at(workload).states;
      for (std::size_t i = 0; i < states.size(); ++i) {
        const Interval time{i == 0 ? Duration::zero() : states[i]->time, i + 1 == states.size() ? run.end : states[i + 1]->time};
        if (states[i]->wanted == 0) found.push_back({time, {id}, workload});
      }
    }
  }
  return found;
}

const ImpairmentKind replicas_absent{
    "replicas_absent", "A Service began with a workload that has `replicas: 0`, and a workload that it selects asks for no pod.",
    find_replicas_absent};

}  // namespace

std::vector<Waiver> subject_waivers() {
  return {
      {.name = "service_hit",
       .because = "A Service fails while a fault affects its pods, their nodes or their network.",
       .covers = {{&guarantee::no_outage_without_cause, "service"}},
       .impairment = &workload_hit,
       .scope = Scope::subject,
       .before = {.fixed = 3s}},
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
      {.name = "step_or_fault",
       .because = "The record does not show how long the step alone would have kept it down. A limit decides that.",
       .covers = {{&guarantee::no_outage_without_cause, "subject"}, {&guarantee::no_outage_without_cause, "service"}},
       .impairment = &outage_mixed,
       .scope = Scope::subject,
       .leaves_doubt = true},
      {.name = "installed_without_replicas",
       .because = "A Service has no pod to select while its workload is switched off on purpose.",
       .covers = {{&guarantee::subjects_recovered, "no_endpoint"}},
       .impairment = &replicas_absent,
       .scope = Scope::subject},
  };
}

}  // namespace skidpad::suites::core
