#include "harness/explore/beyond_repair.hpp"

#include <algorithm>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/recovery.hpp"

namespace skidpad::explore {

namespace {

bool is_quorum_destroyed(const history::RunRecord& record) {
  const auto last_of = [&](std::string_view kind) { return std::find_if(record.events.rbegin(), record.events.rend(), [kind](const history::Event& event) { return event.kind == kind; }); };
  const auto status = last_of(check::etcd_status_event), members = last_of(check::etcd_members_event);
  if (status == record.events.rend() || members == record.events.rend() || runtime::bool_at(members->fields, {"serves"}) || runtime::bool_at(status->fields, {"may_recover"})) return false;
  // Of two voters both are needed.
  if (runtime::integer_at(status->fields, {"voters"}) > 2) return false;
  std::set<std::string> hosts;
  for (const history::Event& event : record.events) {
    if (event.kind != check::etcd_members_event) continue;
    for (const Json& member : runtime::list_at(event.fields, {"members"})) {
      if (runtime::bool_at(member, {"voter"}) && !runtime::bool_at(member, {"healthy"})) hosts.insert(runtime::text_at(member, {"node"}));
    }
  }
  const auto had_silent_voter = [&hosts](const std::string& node) { return hosts.contains(node); };
  const runtime::Duration look = check::time_to_look(record);
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& loss) {
    if (!loss.effects.has_any(history::data_lost) || std::chrono::abs(members->time - loss.injected) > look) return false;
    const auto hits_another = [&](const history::FaultInterval& other) { return other.effects.has(history::Effect::member_hit) && other.targets != loss.targets && std::any_of(other.targets.begin(), other.targets.end(), had_silent_voter) && !other.effects.has(history::Effect::etcd_changed); };
    return check::overlaps(check::times_of(record, hits_another), loss.injected - look, loss.injected);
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
  return is_restricted && allowed && std::ssize(lost) > std::max<std::int64_t>(1, *allowed) && !check::faults_beyond_workers(record).empty();
}

/// Its programs may have been given tokens and times that lie in the future.
bool is_control_plane_ahead_of_its_time(const history::RunRecord& record) {
  const auto faults = check::faults_beyond_workers(record);
  if (std::none_of(faults.begin(), faults.end(), check::moves_clock)) return false;
  const auto layers = check::recovery_of(record).layers;
  return std::any_of(layers.begin(), layers.end(), [](const check::LayerRecovery& layer) { return (layer.layer == "api" || layer.layer == "controllers") && layer.last < layer.wanted; });
}

}  // namespace

std::string why_beyond_repair(const history::RunRecord& record, const check::Judgement& judgement) {
  constexpr std::string_view of_recovery[] = {"recovery_within_limit", "steady_state_after", "whole_after_faults", "redundancy_restored", "machines_match_nodes"};
  const auto is_another_failure = [&](const check::Guarantee& guarantee) { return guarantee.verdict == check::Verdict::fail && std::find(std::begin(of_recovery), std::end(of_recovery), guarantee.name) == std::end(of_recovery); };
  if (std::any_of(judgement.guarantees.begin(), judgement.guarantees.end(), is_another_failure)) return "";
  if (is_quorum_destroyed(record)) return "its faults together destroyed the quorum of the etcd operator's cluster, and no recovery is allowed";
  if (is_control_plane_ahead_of_its_time(record)) return "a clock of the control plane was wrong, and one of its programs is not back yet";
  return is_fuse_blown(record) ? "while the node healer was hindered, more workers were lost than its fuse allows" : "";
}

}  // namespace skidpad::explore
