#include "harness/check/impairments.hpp"

namespace skidpad::check {
namespace {

using enum history::Effect;

const Effects process_stopped{process_ended, process_frozen, pods_deleted};

/// After a process was killed repeatedly, its kubelet backs off for about as long as the fault lasted.
Duration restart_after(const FaultInterval& fault, const history::Timers& timers) {
  return fault.healed && fault.effects.has(process_ended) ? std::min(*fault.healed - fault.injected, timers.kubelet_backoff_max)
                                                          : Duration::zero();
}

/// Extends each impairment to the last change of leader that it can explain. A leader that lost its Lease has exited, and may have to wait
/// for its restart.
Impairments until_led_again(const JudgedRun& run, Impairments hits, std::string_view process) {
  const std::vector<Duration> changes = run.handovers(program_of(process));
  const Duration explained = run.timers.kubelet_backoff_max + 2 * run.timers.leader_lease_duration;
  for (Impairment& hit : hits) {
    const auto next = std::ranges::upper_bound(changes, hit.time.end);
    const bool was_taken_over = next != changes.begin() && *std::prev(next) > hit.time.begin && next != changes.end() &&
                                *next - hit.time.end > 2 * run.timers.leader_lease_duration;
    if (next != changes.end() && *next <= hit.time.end + explained && !was_taken_over) hit.time.end = *next;
  }
  return hits;
}

Impairments find_api_hit(const JudgedRun& run) {
  // Clients fail over from a powered-off machine only when their connections to it time out.
  const Duration failover = run.timers.leader_lease_duration + run.timers.node_monitor_grace_period + std::chrono::seconds(45);
  const auto counts = [&run](const FaultInterval& fault) { return hits_api(run, fault); };
  const Impairments hits = during(run, counts);
  Impairments found;
  for (const FaultInterval& fault : run.faults) {
    if (!counts(fault)) continue;
    const Interval time{fault.injected, fault.over() + restart_after(fault, run.timers)};
    const bool is_alone =
        fault.targets.size() == 1 && std::ranges::count_if(hits, [time](const Impairment& hit) { return hit.time.touches(time); }) == 1;
    const bool others_take_over =
        is_alone && fault.effects.has(power_lost) && run.topology("control_plane").value_or(1) > 2 && run.topology("etcd").value_or(1) > 2;
    if (others_take_over && time.length() > failover) {
      found.insert(found.end(),
                   {{{time.begin, time.begin + failover}, fault.targets, fault.id}, {{time.end, time.end}, fault.targets, fault.id}});
    } else {
      found.push_back({time, fault.targets, fault.id});
    }
  }
  return found;
}

Impairments find_api_outages(const JudgedRun& run) {
  Impairments outages = seen_as("an outage of the API", run.outages("api")) + seen_as("an outage of etcd", run.outages("etcd"));
  std::erase_if(outages, [&run](const Impairment& outage) {
    const auto may_cause_it = [&](const FaultInterval& fault) {
      return fault.injected <= outage.time.end && (hits_api(run, fault) || fault.effects.has_any({upgrade_asked, Effect::time_skipped}));
    };
    return outage.time.length() <= outage_noticed_after && std::ranges::none_of(run.faults, may_cause_it);
  });
  return outages;
}

Impairments find_control_plane_impaired(const JudgedRun& run) {
  const Impairments api = until_led_again(run, run.impairments(impairment::api_impaired), "kube_controller_manager");
  return api + process_hits(run, "kube_controller_manager") + process_hits(run, "kube_scheduler") +
         during(run, Effects{scheduler_unwanted});
}

}  // namespace

std::string program_of(std::string_view process) {
  std::string name(process);
  std::ranges::replace(name, '_', '-');
  return name;
}

bool is_caused_by(const JudgedRun& run, const Impairment& impairment, Effect effect) {
  return std::ranges::any_of(run.faults,
                             [&](const FaultInterval& fault) { return fault.id == impairment.cause && fault.effects.has(effect); });
}

bool is_mild(const FaultInterval& fault) {
  return fault.effects.has_any({member_slowed, packets_spoiled}) && !fault.effects.has_any({clock_wrong, node_silent});
}

bool hits_api(const JudgedRun& run, const FaultInterval& fault) {
  if (!run.hits_control_plane(fault) || fault.effects.has(backups_troubled)) return false;
  if (fault.process.empty()) return fault.effects.has_any({node_silent, node_deleted, member_hit, member_slowed, pods_deleted});
  return (fault.process == "etcd" || fault.process == "kube_apiserver" || fault.process == "kubelet") &&
         fault.effects.has_any(process_stopped);
}

Impairments starts_of_real_api_servers(const JudgedRun& run, const Impairments& causes, Duration lingers) {
  if (!run.has_real_api_server()) return {};
  std::vector<std::string> probes;
  for (const ProbeSummary& probe : run.probes) {
    if (probe.asks_api) probes.push_back(probe.probe);
  }
  Impairments starts;
  for (const Interval outage : run.outages("api")) {
    Duration explained_from = Duration::max();
    for (const Impairment& cause : causes) {
      if (outage.touches({cause.time.begin, cause.time.end + lingers})) explained_from = std::min(explained_from, cause.time.begin);
    }
    const Duration begin = std::max({outage.begin, outage.end - real_api_server_start_max, explained_from});
    if (begin <= outage.end) starts.push_back({{begin, outage.end}, probes, "the start of an API server"});
  }
  return starts;
}

Impairments during(const JudgedRun& run, const FaultFilter& counts) {
  Impairments found;
  for (const FaultInterval& fault : run.faults) {
    if (counts(fault)) found.push_back({{fault.injected, fault.over()}, fault.targets, fault.id});
  }
  return found;
}

Impairments during(const JudgedRun& run, Effects any_of) {
  return during(run, [any_of](const FaultInterval& fault) { return fault.effects.has_any(any_of); });
}

Impairments from_then_on(const JudgedRun& run, Effects any_of) {
  Impairments found = during(run, any_of);
  for (Impairment& one : found) one.time.end = run.end;
  return found;
}

Impairments seen_as(std::string_view cause, const std::vector<Interval>& times) {
  Impairments found;
  for (const Interval time : times) found.push_back({time, {}, std::string(cause)});
  return found;
}

bool touches_any(const Impairments& impairments, Interval time) {
  return std::ranges::any_of(impairments, [time](const Impairment& one) { return one.time.touches(time); });
}

Impairments applied_to(Impairments impairments, const std::vector<std::string>& subjects) {
  for (Impairment& one : impairments) one.nodes = subjects;
  return impairments;
}

Impairments operator+(Impairments some, const Impairments& others) {
  some.insert(some.end(), others.begin(), others.end());
  return some;
}

Impairments at_once(const Impairments& hits, std::int64_t count) {
  Impairments found;
  for (const Impairment& last : hits) {
    std::map<std::string, Duration> until;  ///< by node that is impaired when `last` begins
    for (const Impairment& hit : hits) {
      for (const std::string& node : hit.time.contains(last.time.begin) ? hit.nodes : std::vector<std::string>()) {
        until[node] = std::max(until[node], hit.time.end);
      }
    }
    std::vector<Duration> ends;
    for (const auto& [node, end] : until) ends.push_back(end);
    std::ranges::sort(ends, std::greater());
    if (count > 0 && std::ssize(ends) >= count) {
      found.push_back({{last.time.begin, ends[static_cast<std::size_t>(count) - 1]}, {}, last.cause});
    }
  }
  return found;
}

Impairments process_hits(const JudgedRun& run, std::string_view process, const FaultFilter& counts) {
  Impairments stops, others;
  for (const FaultInterval& fault : run.faults) {
    if (fault.process != process || (counts && !counts(fault))) continue;
    if (fault.effects.has_any(process_stopped) || fault.effects.has(calls_failing)) {
      stops.push_back({{fault.injected, fault.over()}, fault.targets, fault.id, fault.effects.has(calls_failing)});
    } else if (fault.effects.has(clock_wrong)) {
      others.push_back({{fault.injected, fault.over()}, fault.targets, fault.id});
    }
  }
  return until_led_again(run, std::move(stops), process) + others;
}

Impairments hindrances_of(const JudgedRun& run, std::string_view process) {
  return until_led_again(run, run.impairments(impairment::control_plane_impaired), process) + process_hits(run, process);
}

namespace impairment {

const ImpairmentKind api_hit{"api_hit",
                             "A fault affects a control plane node, its kubelet, etcd or an API server. If one of three or more nodes "
                             "loses power, only the failover counts.",
                             find_api_hit};

const ImpairmentKind api_outage{"api_outage",
                                "etcd has no quorum, or no API server is ready. An outage of up to 5 s, which is no violation itself, "
                                "counts only after a fault has hit the control plane or asked for an upgrade.",
                                find_api_outages};

const ImpairmentKind api_stopped{"api_stopped",
                                 "A fault stops or cuts off a control plane node, etcd or an API server; or no API server is ready.",
                                 [](const JudgedRun& run) {
  return during(run, [&run](const FaultInterval& fault) { return hits_api(run, fault) && !is_mild(fault); }) + run.impairments(api_outage);
}};

const ImpairmentKind api_impaired{"api_impaired", "The API is hit, or it has an outage.",
                                  [](const JudgedRun& run) { return run.impairments(api_hit) + run.impairments(api_outage); }};

const ImpairmentKind control_plane_impaired{
    "control_plane_impaired",
    "The API is impaired, or a fault affects the controller-manager or the scheduler, until an instance leads again.",
    find_control_plane_impaired};

const ImpairmentKind node_unreachable{"node_unreachable", "A fault makes a node unreachable or degrades its network.",
                                      [](const JudgedRun& run) { return during(run, Effects{node_silent, Effect::packets_spoiled}); }};

const ImpairmentKind node_lost{
    "node_lost", "A fault makes a node unreachable, deletes its Node object or stops its pods. A destroyed machine stays lost.",
    [](const JudgedRun& run) {
  const auto takes_pods = [](const FaultInterval& fault) {
    return fault.process == "workload" || fault.effects.has_any({disk_lost, node_silent, node_deleted});
  };
  return during(run, takes_pods) + from_then_on(run, {machine_gone});
}};

const ImpairmentKind packets_spoiled{"packets_spoiled", "A fault drops, delays, duplicates or reorders packets.",
                                     [](const JudgedRun& run) { return during(run, Effects{Effect::packets_spoiled}); }};

const ImpairmentKind time_skipped{"time_skipped", "The clocks of a simulated cluster jump forward.",
                                  [](const JudgedRun& run) { return during(run, Effects{Effect::time_skipped}); }};

}  // namespace impairment

}  // namespace skidpad::check
