#include "harness/check/calm.hpp"

#include <algorithm>
#include <set>

#include "harness/check/etcd_events.hpp"

namespace skidpad::check {

using history::FaultInterval;

namespace {

bool is_beyond(const std::set<std::string>& workers, const FaultInterval& fault) {
  return !is_on(workers, fault) || fault.effects == history::Effects() || fault.effects.has_any({history::Effect::machines_locked, history::Effect::backups_troubled, history::Effect::steps_unsure});
}

/// The times of the faults that count, each for `at_least` longer, and until the last change of a leader that it can explain.
std::vector<Disturbance> until_led_again(const history::RunRecord& record, const FaultFilter& counts, Duration at_least) {
  std::vector<Duration> changes;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::object && event.subject.starts_with("Lease/")) changes.push_back(event.time);
  }
  std::vector<FaultInterval> faults = history::fault_intervals(record.events);
  std::erase_if(faults, std::not_fn(counts));
  const Duration explained = record.header.timers.kubelet_backoff_max + 2 * record.header.timers.leader_lease_duration;
  std::vector<Disturbance> times;
  for (auto fault = faults.begin(); fault != faults.end(); ++fault) {
    const Duration over = time_of(*fault).end;
    const auto next = std::find_if(std::next(fault), faults.end(), [over](const FaultInterval& later) { return later.injected > over; });
    const auto first = std::upper_bound(changes.begin(), changes.end(), over);
    auto too_late = std::upper_bound(first, changes.end(), next == faults.end() ? over + explained : std::min(next->injected, over + explained));
    // Who was ended again and again may still wait for its restart when the next fault comes.
    const bool backs_off = fault->healed && fault->effects.has(history::Effect::process_ended);
    if (backs_off && too_late == first && first != changes.end() && *first <= over + explained) ++too_late;
    times.push_back({fault->injected, std::max(over + at_least, too_late == first ? over : *std::prev(too_late))});
  }
  return times;
}

}  // namespace

Duration back_off_after(const FaultInterval& fault, const history::Timers& timers) {
  if (!fault.healed || !fault.effects.has(history::Effect::process_ended)) return Duration::zero();
  return std::min(time_of(fault).end - fault.injected, timers.kubelet_backoff_max);
}

Duration begin_of_cleanup(const history::RunRecord& record) {
  const auto cleanup = std::find_if(record.events.begin(), record.events.end(), history::is_cleanup);
  return cleanup == record.events.end() ? history::end_time(record) : cleanup->time;
}

std::set<std::string> workers_of(const history::RunRecord& record) {
  std::set<std::string> workers;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::object && runtime::bool_at(event.fields, {"worker"})) workers.insert(event.subject.substr(event.subject.rfind('/') + 1));
  }
  return workers;
}

bool is_on(const std::set<std::string>& nodes, const FaultInterval& fault) {
  return !fault.targets.empty() && std::all_of(fault.targets.begin(), fault.targets.end(), [&](const std::string& target) { return nodes.contains(target); });
}

Disturbance time_of(const FaultInterval& fault) {
  const Duration made = fault.witnesses.empty() ? fault.injected : fault.witnesses.front().time;
  return {fault.injected, fault.healed.value_or(made) + fault.lingers};
}

std::vector<Disturbance> times_of(const history::RunRecord& record, const FaultFilter& counts) {
  std::vector<Disturbance> found;
  for (const FaultInterval& fault : history::fault_intervals(record.events)) {
    if (counts(fault)) found.push_back(time_of(fault));
  }
  return found;
}

std::vector<Disturbance> both(std::vector<Disturbance> some, const std::vector<Disturbance>& others) {
  some.insert(some.end(), others.begin(), others.end());
  std::sort(some.begin(), some.end(), [](const Disturbance& a, const Disturbance& b) { return a.begin < b.begin; });
  return some;
}

bool overlaps(const std::vector<Disturbance>& disturbances, Duration from, Duration to) {
  return std::any_of(disturbances.begin(), disturbances.end(), [&](const Disturbance& one) { return one.begin < to && one.end > from; });
}

Duration time_to_look(const history::RunRecord& record) { return 2 * record.header.timers.healer_poll_interval + std::chrono::seconds(5); }

std::vector<Disturbance> disturbances(const history::RunRecord& record, const FaultFilter& is_harmless) {
  std::vector<Disturbance> found;
  std::optional<Duration> silent_since;
  for (const history::Event& event : record.events) {
    if (event.kind != etcd_members_event) continue;
    if (!runtime::bool_at(event.fields, {"serves"})) {
      silent_since = silent_since.value_or(event.time);
    } else if (silent_since) {
      found.push_back({*silent_since, event.time});
      silent_since.reset();
    }
  }
  if (silent_since) found.push_back({*silent_since, Duration::max()});
  const auto counts = [&](const FaultInterval& fault) { return !is_harmless || !is_harmless(fault); };
  return both(std::move(found), until_led_again(record, counts, Duration::zero()));
}

std::vector<Disturbance> backup_disturbances(const history::RunRecord& record) {
  std::set<std::string> member_nodes;
  for (const history::Event& event : record.events) {
    if (event.kind != etcd_members_event) continue;
    for (const Json& member : runtime::list_at(event.fields, {"members"})) member_nodes.insert(runtime::text_at(member, {"node"}));
  }
  return disturbances(record, [&](const FaultInterval& fault) { return (fault.effects.has(history::Effect::power_lost) || !fault.process.empty()) && is_on(member_nodes, fault); });
}

std::vector<FaultInterval> faults_beyond_workers(const history::RunRecord& record) {
  const std::set<std::string> workers = workers_of(record);
  std::vector<FaultInterval> faults = history::fault_intervals(record.events);
  std::erase_if(faults, [&](const FaultInterval& fault) { return !is_beyond(workers, fault); });
  return faults;
}

std::vector<Disturbance> hindrances(const history::RunRecord& record, const FaultFilter& is_harmless) {
  const std::set<std::string> workers = workers_of(record);
  const auto hinders = [&](const FaultInterval& fault) { return is_beyond(workers, fault) && !(is_harmless && is_harmless(fault)); };
  return until_led_again(record, hinders, record.header.timers.leader_lease_duration);
}

std::vector<Disturbance> controller_absences(const history::RunRecord& record) {
  const auto stops_one = [](const FaultInterval& fault) { return fault.layer == "controllers" && fault.effects.has_any({history::Effect::process_ended, history::Effect::process_frozen}); };
  return until_led_again(record, stops_one, record.header.timers.leader_lease_duration);
}

std::vector<Disturbance> spoiled_packets(const history::RunRecord& record) {
  return times_of(record, [](const FaultInterval& fault) { return spoils_packets(fault.kind); });
}

std::vector<Disturbance> skipped_times(const history::RunRecord& record) { return times_of(record, skips_time); }

std::vector<Disturbance> wrong_operator_clocks(const history::RunRecord& record) {
  return times_of(record, [workers = workers_of(record)](const FaultInterval& fault) { return moves_clock(fault) && !is_on(workers, fault) && (fault.process.empty() || fault.process == "etcd_operator"); });
}

std::vector<Disturbance> overtaken_looks(const history::RunRecord& record) {
  std::vector<Disturbance> moments;
  for (const history::Event& event : record.events) {
    const bool begins_restore = event.kind == etcd_restore_event && runtime::text_at(event.fields, {"phase"}) == "Started";
    if (begins_restore || history::effects_of(event).has(history::Effect::etcd_changed)) moments.push_back({event.time, event.time});
  }
  return moments;
}

std::vector<Disturbance> operator_absences(const history::RunRecord& record, const FaultFilter& is_harmless) {
  const auto hits_operator = [&](const FaultInterval& fault) { return fault.process == "etcd_operator" && !(is_harmless && is_harmless(fault)); };
  const std::set<std::string> workers = workers_of(record);
  const auto hinders = [&](const FaultInterval& fault) {
    using enum history::Effect;
    const bool hits_api = (fault.effects.has_any({member_hit, member_slowed}) && !fault.effects.has(backups_troubled)) || fault.process == "kube_apiserver";
    return hits_operator(fault) || skips_time(fault) || (hits_api && !workers.empty() && !is_on(workers, fault));
  };
  std::vector<Disturbance> restarts;
  for (const FaultInterval& fault : history::fault_intervals(record.events)) {
    if (hits_operator(fault)) restarts.push_back({fault.injected, time_of(fault).end + back_off_after(fault, record.header.timers)});
  }
  return both(until_led_again(record, hinders, Duration::zero()), restarts);
}

Duration longest_calm(const std::vector<Disturbance>& disturbances, Duration from, Duration to) {
  Duration longest{};
  for (const Disturbance& one : disturbances) {
    if (one.begin >= to) break;
    longest = std::max(longest, one.begin - from);
    from = std::max(from, one.end);
  }
  return std::max(longest, to - from);
}

}  // namespace skidpad::check
