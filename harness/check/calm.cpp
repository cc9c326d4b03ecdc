#include "harness/check/calm.hpp"

#include <algorithm>
#include <set>

#include "harness/check/etcd_events.hpp"

namespace skidpad::check {

namespace {

std::vector<Disturbance> disturbances_but(const history::RunRecord& record, const std::set<std::string>& unimportant_nodes) {
  std::vector<Disturbance> found;
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const bool stops_members = fault.effects.has(history::Effect::power_lost) || !fault.process.empty();
    const bool unimportant = stops_members && !fault.targets.empty() && std::all_of(fault.targets.begin(), fault.targets.end(), [&](const std::string& target) { return unimportant_nodes.contains(target); });
    if (!unimportant) found.push_back({fault.injected, fault.healed.value_or(fault.injected)});
  }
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
  std::sort(found.begin(), found.end(), [](const Disturbance& a, const Disturbance& b) { return a.begin < b.begin; });
  return found;
}

}  // namespace

Duration time_to_look(const history::RunRecord& record) { return 2 * record.header.timers.healer_poll_interval + std::chrono::seconds(5); }

std::vector<Disturbance> disturbances(const history::RunRecord& record) { return disturbances_but(record, {}); }

std::vector<Disturbance> backup_disturbances(const history::RunRecord& record) {
  std::set<std::string> member_nodes;
  for (const history::Event& event : record.events) {
    if (event.kind != etcd_members_event) continue;
    for (const Json& member : runtime::list_at(event.fields, {"members"})) member_nodes.insert(runtime::text_at(member, {"node"}));
  }
  return disturbances_but(record, member_nodes);
}

std::vector<history::FaultInterval> faults_beyond_workers(const history::RunRecord& record) {
  std::set<std::string> workers;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::object && runtime::bool_at(event.fields, {"worker"})) workers.insert(event.subject.substr(event.subject.rfind('/') + 1));
  }
  std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  std::erase_if(faults, [&](const history::FaultInterval& fault) {
    const bool of_workers = std::all_of(fault.targets.begin(), fault.targets.end(), [&](const std::string& target) { return workers.contains(target); });
    const history::Effects elsewhere{history::Effect::machines_locked, history::Effect::backups_troubled};
    return of_workers && !fault.targets.empty() && fault.effects != history::Effects() && !fault.effects.has_any(elsewhere);
  });
  return faults;
}

std::vector<Disturbance> hindrances(const history::RunRecord& record) {
  std::vector<Disturbance> found;
  for (const history::FaultInterval& fault : faults_beyond_workers(record)) found.push_back({fault.injected, fault.healed.value_or(fault.injected) + record.header.timers.leader_lease_duration});
  return found;
}

std::vector<Disturbance> spoiled_packets(const history::RunRecord& record) {
  std::vector<Disturbance> found;
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    if (spoils_packets(fault.kind)) found.push_back({fault.injected, fault.healed.value_or(fault.injected)});
  }
  return found;
}

std::vector<Disturbance> operator_absences(const history::RunRecord& record) {
  std::vector<Disturbance> found;
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    if (fault.process == "etcd_operator") found.push_back({fault.injected, fault.healed.value_or(fault.injected)});
  }
  return found;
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
