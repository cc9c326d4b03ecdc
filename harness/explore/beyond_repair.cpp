#include "harness/explore/beyond_repair.hpp"

#include "harness/check/patience.hpp"
#include "harness/check/remediations.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/suites/etcd_operator/events.hpp"
#include "harness/suites/upgrades/events.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace skidpad::explore {

namespace {

using check::Interval;

std::vector<Interval> times_of(const history::RunRecord& record, const std::function<bool(const history::FaultInterval&)>& counts) {
  std::vector<Interval> times;
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    if (counts(fault)) times.push_back({fault.injected, fault.over()});
  }
  return times;
}

bool overlaps(const std::vector<Interval>& times, runtime::Duration from, runtime::Duration to) { return check::touches_any(times, {from, to}); }

/// Those that may hinder controllers.
std::vector<history::FaultInterval> faults_beyond_workers(const history::RunRecord& record) {
  const check::JudgedRun run(record);
  std::vector<history::FaultInterval> faults = run.faults;
  std::erase_if(faults, [&run](const history::FaultInterval& fault) { return !run.hits_control_plane(fault) && !fault.effects.has_any({history::Effect::provider_failing, history::Effect::machines_delayed}); });
  return faults;
}

bool is_quorum_destroyed(const history::RunRecord& record) {
  const auto last_of = [&](std::string_view kind) { return std::find_if(record.events.rbegin(), record.events.rend(), [kind](const history::Event& event) { return event.kind == kind; }); };
  const auto status = last_of(suites::etcd_operator::ClusterStatus::kind), members = last_of(history::EtcdMembers::kind);
  if (status == record.events.rend() || members == record.events.rend() || runtime::bool_at(members->fields, {"serves"}) || runtime::bool_at(status->fields, {"may_recover"})) return false;
  // Of two voters both are needed.
  if (runtime::integer_at(status->fields, {"voters"}) > 2) return false;
  std::set<std::string> hosts;
  for (const history::Event& event : record.events) {
    if (event.kind != history::EtcdMembers::kind) continue;
    for (const Json& member : runtime::list_at(event.fields, {"members"})) {
      if (runtime::bool_at(member, {"voter"}) && !runtime::bool_at(member, {"healthy"})) hosts.insert(runtime::text_at(member, {"node"}));
    }
  }
  const auto had_silent_voter = [&hosts](const std::string& node) { return hosts.contains(node); };
  const runtime::Duration look = check::time_to_look(record.header.timers);
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& loss) {
    if (!loss.effects.has_any(history::data_lost) || std::chrono::abs(members->time - loss.injected) > look) return false;
    const auto hits_another = [&](const history::FaultInterval& other) { return other.effects.has(history::Effect::member_hit) && other.targets != loss.targets && std::any_of(other.targets.begin(), other.targets.end(), had_silent_voter) && !other.effects.has(history::Effect::etcd_changed); };
    return overlaps(times_of(record, hits_another), loss.injected - look, loss.injected);
  });
}

/// A learner's data is not enough to begin again from. A host that is away for too long loses its disk to the node healer.
bool is_all_data_destroyed(const history::RunRecord& record) {
  const history::Event* served = nullptr;
  std::set<std::string> replaced;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::remediation && runtime::text_at(event.fields, {"state"}) == "started") replaced.insert(event.subject);
    if (event.kind == suites::etcd_operator::Backups::kind) return false;
    if (event.kind == history::EtcdMembers::kind && runtime::bool_at(event.fields, {"serves"})) served = &event;
  }
  if (served == nullptr) return false;
  const Json& members = runtime::list_at(served->fields, {"members"});
  return std::all_of(members.begin(), members.end(), [&](const Json& member) {
    const std::string node = runtime::text_at(member, {"node"});
    const auto takes_its_data = [&](const history::FaultInterval& fault) { return fault.is_on(node) && (fault.effects.has_any(history::data_lost) || (fault.effects.has(history::Effect::node_silent) && replaced.contains(node))); };
    return !runtime::bool_at(member, {"voter"}) || overlaps(times_of(record, takes_its_data), served->time - check::heard_late_max, runtime::Duration::max());
  });
}

bool is_fuse_blown(const history::RunRecord& record) {
  std::set<std::string> lost, begun;  ///< workers that wait for their replacement; Nodes that do not
  bool is_restricted = false;
  for (const history::Event& event : record.events) {
    if (history::effects_of(event).has(history::Effect::machine_gone)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) lost.insert(target.get<std::string>());
    }
    if (event.kind == history::event_kind::object && runtime::text_at(event.fields, {"wish"}) == "replace" && !begun.contains(event.subject)) lost.insert(event.subject.substr(std::string_view("Node/").size()));
    if (event.kind != history::event_kind::remediation) continue;
    const std::string state = runtime::text_at(event.fields, {"state"});
    if (state == "started" && lost.erase(event.subject) > 0) begun.insert("Node/" + event.subject);
    if (state != "finished") is_restricted = state == "restricted";
  }
  const auto allowed = record.header.expectations.unhealthy_nodes_max;
  return is_restricted && allowed && std::ssize(lost) > std::max<std::int64_t>(1, *allowed) && !faults_beyond_workers(record).empty();
}

/// The healer takes that for a room or a switch, which comes back. False where any other worker is away, too.
bool is_zone_lost_at_once(const history::RunRecord& record) {
  std::map<std::string, std::map<std::string, std::optional<runtime::Duration>>> silent_since;  ///< by zone and Node
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::phase && event.subject == "steady_state_after") break;
    if (event.kind != history::event_kind::object || !event.fields.contains("zone")) continue;
    auto& since = silent_since[runtime::text_at(event.fields, {"zone"})][event.subject];
    since = runtime::bool_at(event.fields, {"healthy"}) ? std::nullopt : std::optional(since.value_or(event.time));
    if (runtime::text_at(event.fields, {"change"}) == "deleted") silent_since[runtime::text_at(event.fields, {"zone"})].erase(event.subject);
  }
  bool is_any_lost = false;
  for (const auto& [zone, nodes] : silent_since) {
    std::multiset<runtime::Duration> times;
    for (const auto& [node, since] : nodes) {
      if (!since) continue;
      const auto silences_it = [name = node.substr(std::string_view("Node/").size())](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent) && fault.is_on(name); };
      if (times_of(record, silences_it).empty()) return false;
      times.insert(*since);
    }
    if (times.empty()) continue;
    const bool is_at_once = *times.rbegin() - *times.begin() < record.header.timers.node_monitor_grace_period + record.header.timers.node_monitor_period / 2;
    if (!is_at_once || times.size() < std::max<std::size_t>(2, nodes.size())) return false;
    is_any_lost = true;
  }
  return is_any_lost;
}

/// It tries a worker's place five times, and then leaves it alone for an hour.
bool has_healer_given_up(const history::RunRecord& record) {
  constexpr int tries_max = 5;
  const std::vector<check::Interval> shortages = times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::machines_delayed); });
  int in_vain = 0;
  std::ptrdiff_t short_lived = 0;  // replacements that were destroyed count as well
  const auto is_replacement = [](const Json& node) { return node != check::place_of(node.get<std::string>()); };
  for (const history::Event& event : record.events) {
    if (history::effects_of(event).has(history::Effect::machine_gone)) short_lived += std::ranges::count_if(runtime::list_at(event.fields, {"targets"}), is_replacement);
    if (event.kind != history::event_kind::remediation || runtime::text_at(event.fields, {"state"}) != "failed") continue;
    if (in_vain > 0 && in_vain + short_lived >= tries_max && runtime::text_at(event.fields, {"reason"}).starts_with("Given up")) return true;
    in_vain += overlaps(shortages, event.time, event.time);
  }
  return false;
}

/// The healer had not written down that the old machine is gone, and leaves the Node alone as it is asked to.
bool is_replacement_held_for_good(const history::RunRecord& record) {
  std::string replaced;
  std::map<std::string, std::string> wishes;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::phase && event.subject == "steady_state_after") break;
    if (event.kind == history::event_kind::remediation) replaced = runtime::text_at(event.fields, {"state"}) == "started" ? "Node/" + event.subject : "";
    if (event.kind == history::event_kind::object) wishes[event.subject] = runtime::text_at(event.fields, {"change"}) == "deleted" ? "" : runtime::text_at(event.fields, {"wish"});
  }
  return wishes[replaced] == "leave_alone" && !faults_beyond_workers(record).empty();
}

/// It has no way back, and waits for a person.
bool is_upgrade_halted_by_fault(const history::RunRecord& record) {
  std::optional<runtime::Duration> halted;
  for (const history::Event& event : record.events) {
    if (event.kind == suites::upgrades::ClusterVersion::kind) halted = runtime::bool_at(event.fields, {"halted"}) ? std::optional(halted.value_or(event.time)) : std::nullopt;
  }
  const auto stops_a_program = [](const history::FaultInterval& fault) { return fault.effects.has_any({history::Effect::process_frozen, history::Effect::process_ended, history::Effect::node_silent}); };
  // Programs that crashed while a part of the control plane was away wait for their kubelet's next try.
  const auto lingers = [&](const history::FaultInterval& fault) {
    const Interval away{fault.injected, fault.over()};
    return stops_a_program(fault) && away.begin <= *halted && *halted - away.end <= std::min(away.end - away.begin, record.header.timers.kubelet_backoff_max);
  };
  return halted && (overlaps(times_of(record, stops_a_program), *halted, *halted) || std::ranges::any_of(faults_beyond_workers(record), lingers));
}

}  // namespace

std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement) {
  std::vector<std::string_view> of_recovery = {"recovery_within_limit", "steady_state_after", "whole_after_faults", "redundancy_restored", "machines_match_nodes", "workload_spread"};
  const bool is_halted = is_upgrade_halted_by_fault(record);
  if (is_halted) of_recovery.insert(of_recovery.end(), {"upgrades_whole", "no_traces_left"});
  const auto is_another_failure = [&](const check::Guarantee& guarantee) { return guarantee.verdict == check::Verdict::fail && std::find(std::begin(of_recovery), std::end(of_recovery), guarantee.name) == std::end(of_recovery); };
  if (std::any_of(judgement.guarantees.begin(), judgement.guarantees.end(), is_another_failure)) return "";
  if (is_halted) return "a fault made a release look bad from which there is no way back, and a person has to decide";
  if (is_quorum_destroyed(record)) return "its faults together destroyed the quorum of the etcd operator's cluster, and no recovery is allowed";
  if (is_all_data_destroyed(record)) return "its faults together destroyed the data of all voters of the etcd operator's cluster, and there is no backup";
  if (is_zone_lost_at_once(record)) return "its faults together silenced all workers of a zone at once, and such are not replaced";
  if (is_replacement_held_for_good(record)) return "its owner has paused a replacement for good before the hindered node healer was done";
  if (has_healer_given_up(record)) return "there were no new machines until the node healer had used up its tries";
  return is_fuse_blown(record) ? "while the node healer was hindered, more workers were lost than its fuse allows" : "";
}

}  // namespace skidpad::explore
