#include "harness/check/floor.hpp"

#include <algorithm>
#include <iterator>
#include <span>

#include "harness/check/describe.hpp"
#include "harness/history/conduct_events.hpp"
#include "harness/history/control_plane_events.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Timers;

class Terms {
 public:
  void add(std::string_view phase, std::string what, Duration shortest, Duration longest) {
    ASSERT(Duration::zero() <= shortest && shortest <= longest);
    floor_.terms.push_back({std::string(phase), std::move(what), shortest, longest});
    floor_.shortest += shortest;
    floor_.longest += longest;
  }
  Floor floor() && { return std::move(floor_); }

 private:
  Floor floor_;
};

/// The last heartbeat was between "just now" and one renew interval ago when the node died, and the monitor sees both the
/// heartbeat and its absence only at its own beat.
void add_node_detection(Terms& terms, const Timers& timers) {
  const Duration luck = std::min(timers.node_lease_renew_interval, timers.node_monitor_grace_period);
  terms.add("detected", "node_monitor_grace_period " + describe(timers.node_monitor_grace_period) + " since the last heartbeat",
            timers.node_monitor_grace_period - luck, timers.node_monitor_grace_period + 2 * timers.node_monitor_period);
}

enum class MachineKnownGone { no, yes };

/// A machine that its provider no longer lists needs no waiting: a NotReady node without a machine cannot come back.
Floor node_replaced(const Timers& timers, MachineKnownGone gone, NodeReplacement replacement) {
  Terms terms;
  add_node_detection(terms, timers);
  if (gone == MachineKnownGone::yes) {
    terms.add("decided", "healer_poll_interval " + describe(timers.healer_poll_interval), Duration::zero(), timers.healer_poll_interval);
  } else {
    terms.add("decided", "healer_unhealthy_after " + describe(timers.healer_unhealthy_after), timers.healer_unhealthy_after,
              timers.healer_unhealthy_after + timers.healer_poll_interval);
  }
  terms.add("converged", "machine_provision_delay " + describe(timers.machine_provision_delay), replacement == NodeReplacement::perhaps_rebooted ? Duration::zero() : timers.machine_provision_delay,
            timers.machine_provision_delay);
  terms.add("redundancy_back", "kubelet starts, joins and its pods are probed (probe_period " + describe(timers.probe_period) + ")",
            Duration::zero(), timers.node_lease_renew_interval + timers.node_monitor_period + 2 * timers.probe_period);
  return std::move(terms).floor();
}

Floor pods_evicted(const Timers& timers) {
  Terms terms;
  add_node_detection(terms, timers);
  terms.add("decided", "toleration " + describe(timers.toleration) + " of the unreachable node", timers.toleration,
            timers.toleration + timers.node_monitor_period);
  terms.add("redundancy_back", "replacement pods are probed (probe_period " + describe(timers.probe_period) + ")", Duration::zero(),
            2 * timers.probe_period);
  return std::move(terms).floor();
}

Floor node_object_deleted(const Timers& timers, NodeReplacement replacement) {
  Terms terms;
  terms.add("detected", "the deletion is watched", Duration::zero(), Duration::zero());
  if (replacement == NodeReplacement::by_bundled) {
    terms.add("decided", "healer_poll_interval " + describe(timers.healer_poll_interval), Duration::zero(), timers.healer_poll_interval);
    terms.add("converged", "machine_provision_delay " + describe(timers.machine_provision_delay), timers.machine_provision_delay,
              timers.machine_provision_delay);
  } else {
    terms.add("acted", "pod_garbage_collection_period " + describe(timers.pod_garbage_collection_period), Duration::zero(),
              timers.pod_garbage_collection_period);
  }
  terms.add("redundancy_back", "pods are probed (probe_period " + describe(timers.probe_period) + ")", Duration::zero(),
            timers.node_lease_renew_interval + timers.node_monitor_period + 2 * timers.probe_period);
  return std::move(terms).floor();
}

/// It joins, or another machine is made when it has had its time. A healer that suspects nothing lists the machines ten times within that.
Floor adds_worker(const Timers& timers) {
  Terms terms;
  terms.add("decided", "healer_never_joined_after " + describe(timers.healer_never_joined_after) + ", if it does not join", Duration::zero(),
            timers.healer_never_joined_after * 11 / 10 + timers.healer_poll_interval);
  terms.add("converged", "machine_provision_delay " + describe(timers.machine_provision_delay), timers.machine_provision_delay, timers.machine_provision_delay);
  terms.add("redundancy_back", "its kubelet joins", Duration::zero(), timers.node_lease_renew_interval + timers.node_monitor_period);
  return std::move(terms).floor();
}

Floor process_killed(const Timers& timers, std::string_view process, std::string_view layer) {
  Terms terms;
  if (process == "kubelet") {
    terms.add("acted", "kubelet_restart_delay " + describe(timers.kubelet_restart_delay), timers.kubelet_restart_delay, timers.kubelet_restart_delay);
    terms.add("redundancy_back", "the next heartbeat", Duration::zero(), timers.node_lease_renew_interval + timers.node_monitor_period);
    return std::move(terms).floor();
  }
  terms.add("detected", "kubelet_relist_period " + describe(timers.kubelet_relist_period), Duration::zero(), timers.kubelet_relist_period);
  terms.add("acted", "restart; a second death waits kubelet_backoff_initial " + describe(timers.kubelet_backoff_initial), Duration::zero(),
            timers.kubelet_backoff_initial);
  if (layer == "etcd")
    terms.add("converged", "an election, if it led: etcd_election_timeout " + describe(timers.etcd_election_timeout), Duration::zero(),
              2 * timers.etcd_election_timeout);
  if (layer == "controllers")
    terms.add("converged", "a new leader, if it led: leader_lease_duration " + describe(timers.leader_lease_duration), Duration::zero(),
              timers.leader_lease_duration + 2 * timers.leader_retry_period);
  terms.add("redundancy_back", "readiness is probed (probe_period " + describe(timers.probe_period) + ")", Duration::zero(), 2 * timers.probe_period);
  return std::move(terms).floor();
}

/// The harness takes the fault back: until then nothing can be whole, afterwards nodes need a heartbeat and pods a probe.
Floor healed_by_harness(const Timers& timers, Duration healed_after) {
  Terms terms;
  terms.add("acted", "the fault lasts " + describe(healed_after), healed_after, healed_after);
  terms.add("redundancy_back", "heartbeat and probes return", Duration::zero(),
            timers.node_lease_renew_interval + timers.node_monitor_period + 2 * timers.probe_period);
  return std::move(terms).floor();
}

}  // namespace

std::string primary_layer(history::Effects effects, std::string of_process) {
  if (!of_process.empty() && effects.has_any({Effect::process_ended, Effect::process_frozen})) return of_process;
  return "nodes";
}

std::optional<Floor> floor_of(const FloorFault& fault, const Timers& timers, NodeReplacement replacement) {
  if (fault.effects.has(Effect::node_silent)) {
    const bool is_seen = fault.effects.has(Effect::machine_gone) && replacement == NodeReplacement::by_bundled;
    const MachineKnownGone gone = is_seen ? MachineKnownGone::yes : MachineKnownGone::no;
    const Floor lasting = replacement != NodeReplacement::none ? node_replaced(timers, gone, replacement) : pods_evicted(timers);
    if (fault.healed_after && *fault.healed_after < lasting.shortest) return healed_by_harness(timers, *fault.healed_after);
    return lasting;
  }
  if (fault.effects.has(Effect::worker_added)) return adds_worker(timers);
  if (fault.effects.has(Effect::node_deleted)) return node_object_deleted(timers, replacement);
  if (fault.effects.has(Effect::process_ended)) {
    Floor floor = process_killed(timers, fault.process, fault.layer);
    if (!fault.healed_after) return floor;
    floor.terms.insert(floor.terms.begin(), {"injected", "it is kept down for " + describe(*fault.healed_after), *fault.healed_after, *fault.healed_after});
    floor.shortest += *fault.healed_after;
    floor.longest += *fault.healed_after;
    return floor;
  }
  if (fault.effects.has(Effect::disk_lost)) {
    Terms terms;
    terms.add("converged", "machine_provision_delay " + describe(timers.machine_provision_delay), timers.machine_provision_delay,
              timers.machine_provision_delay);
    terms.add("redundancy_back", "heartbeat and probes return", Duration::zero(),
              timers.node_lease_renew_interval + timers.node_monitor_period + 2 * timers.probe_period);
    return std::move(terms).floor();
  }
  return std::nullopt;  // packet faults and paused processes may well disturb nothing at all
}

namespace {

/// Of faults that come while the cluster still recovers, or may do so.
std::optional<Floor> floor_of_wave(std::span<const FloorFault> faults, const Timers& timers, NodeReplacement replacement) {
  std::optional<Floor> latest;
  for (const FloorFault& fault : faults) {
    std::optional<Floor> floor = floor_of(fault, timers, replacement);
    if (!floor) continue;
    const Duration offset = fault.offset - faults.front().offset;
    if (offset > Duration::zero()) {
      floor->terms.insert(floor->terms.begin(), {"injected", "this fault comes " + describe(offset) + " after the first", offset, offset});
      floor->shortest += offset;
      floor->longest += offset;
    }
    if (!latest || floor->shortest > latest->shortest) {
      const Duration longest = latest ? latest->longest : Duration::zero();
      latest = std::move(floor);
      latest->longest = std::max(latest->longest, longest);
    } else {
      latest->longest = std::max(latest->longest, floor->longest);
    }
  }
  return latest;
}

std::vector<std::optional<Floor>> floors_of_each_wave(const std::vector<FloorFault>& faults, const Timers& timers, NodeReplacement replacement) {
  std::vector<std::optional<Floor>> floors;
  for (auto begin = faults.begin(); begin != faults.end();) {
    const auto end = std::find_if(begin + 1, faults.end(), [](const FloorFault& fault) { return fault.waits_for_recovery; });
    floors.push_back(floor_of_wave({begin, end}, timers, replacement));
    begin = end;
  }
  return floors;
}

std::vector<FloorFault> recorded_faults(const history::RunRecord& record) {
  std::vector<FloorFault> faults;
  const auto intervals = history::fault_intervals(record.events);
  for (const history::FaultInterval& interval : intervals) {
    FloorFault fault;
    fault.effects = interval.effects;
    fault.process = interval.process;
    fault.layer = interval.layer;
    fault.offset = interval.injected - intervals.front().injected;
    if (interval.healed) fault.healed_after = *interval.healed - interval.injected;
    fault.waits_for_recovery = begins_wave(interval);
    faults.push_back(std::move(fault));
  }
  return faults;
}

/// How long a control-plane machine stays unhealthy before it is replaced; none unless one was hit and a controller replaces them.
std::optional<Duration> control_plane_patience(const history::RunRecord& record) {
  const auto event = std::ranges::find(record.events, history::ControlPlaneLimits::kind, &history::Event::kind);
  if (event == record.events.end()) return std::nullopt;
  const auto limits = history::typed<history::ControlPlaneLimits>(*event);
  const auto hits_slot = [&](const history::FaultInterval& fault) { return std::ranges::find_first_of(fault.targets, limits.slots) != fault.targets.end(); };
  if (limits.paused || std::ranges::none_of(history::fault_intervals(record.events), hits_slot)) return std::nullopt;
  return limits.unhealthy_after;
}

Timers recorded_timers(const history::RunRecord& record) {
  Timers timers = record.header.timers;
  timers.healer_unhealthy_after = control_plane_patience(record).value_or(timers.healer_unhealthy_after);
  return timers;
}

NodeReplacement recorded_replacement(const history::RunRecord& record) {
  if (control_plane_patience(record)) return NodeReplacement::by_bundled;
  const auto& replaced = record.header.expectations.nodes_replaced;
  const auto declares_healer = [](const history::Event& event) { return event.kind == history::ConductAsked::kind && history::typed<history::ConductAsked>(event).heals_nodes; };
  if (record.header.expectations.remediation_metric.empty() && std::ranges::any_of(record.events, declares_healer)) return by_own_healer(replaced.value_or(0));
  if (!replaced || *replaced <= 0) return NodeReplacement::none;
  return record.header.expectations.remediation_metric.empty() ? NodeReplacement::by_other : NodeReplacement::by_bundled;
}

}  // namespace

std::optional<Floor> floor_of(const std::vector<FloorFault>& faults, const Timers& timers, NodeReplacement replacement) {
  std::optional<Floor> sum;
  for (std::optional<Floor>& floor : floors_of_each_wave(faults, timers, replacement)) {
    if (!floor) continue;
    if (!sum) {
      sum = std::move(floor);
      continue;
    }
    std::move(floor->terms.begin(), floor->terms.end(), std::back_inserter(sum->terms));
    sum->shortest += floor->shortest;
    sum->longest += floor->longest;
  }
  return sum;
}

std::vector<std::optional<Floor>> floors_of_waves(const history::RunRecord& record) { return floors_of_each_wave(recorded_faults(record), recorded_timers(record), recorded_replacement(record)); }

std::optional<Floor> floor_of(const history::RunRecord& record) { return floor_of(recorded_faults(record), recorded_timers(record), recorded_replacement(record)); }

}  // namespace skidpad::check
