#include "harness/check/machines.hpp"

#include <algorithm>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/remediation.hpp"

namespace skidpad::check {
namespace {

bool holds(const Json& names, const Json& name) { return std::find(names.begin(), names.end(), name) != names.end(); }

/// A Node that its kubelet made again has none of the labels it was given; and a healer that has just lost the lead has yet to finish.
bool may_lack_labels(const history::RunRecord& record, const std::string& node, Duration now) {
  const auto deletes_it = [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_deleted) && fault.is_on(node); };
  const std::vector<Remediation> all = remediations(record.events);
  const bool is_cut_short = !all.empty() && !all.back().ended && overlaps(controller_absences(record), now - time_to_look(record), now);
  return is_cut_short || !times_of(record, deletes_it).empty();
}

/// A replacement has its labels when the healer has finished with it.
bool was_being_replaced(const history::RunRecord& record, const std::string& place, Duration now) {
  const std::vector<Remediation> all = remediations(record.events);
  const auto last = std::find_if(all.rbegin(), all.rend(), [&](const Remediation& one) { return place_of(one.node) == place && one.started < now; });
  return last != all.rend() && !(last->finished && last->ended < now);
}

/// Faults with that effect on the node, or on those in its place before it.
std::vector<history::FaultInterval> faults_in_place_of(const history::RunRecord& record, const std::string& node, history::Effect effect) {
  std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  const auto is_in_place = [&node](const std::string& other) { return place_of(other) == place_of(node); };
  std::erase_if(faults, [&](const history::FaultInterval& fault) { return !fault.effects.has(effect) || std::ranges::none_of(fault.targets, is_in_place); });
  return faults;
}

bool has_healer_seen_all(const history::RunRecord& record) { return hindrances(record, hits_provider).empty() && handovers(record, "node-healer").size() <= 1; }

/// What labels a deleted Node had is known only to a healer that saw it, and a replacement may be deleted before it has any. "worker-1-r2" is in the place
/// of "worker-1" and "worker-1-r1".
bool follows_node_deleted_unseen(const history::RunRecord& record, const std::string& node) {
  const bool saw_all = has_healer_seen_all(record);
  const std::string place = place_of(node);
  return std::ranges::any_of(faults_in_place_of(record, node, history::Effect::node_deleted), [&](const history::FaultInterval& fault) {
    const auto hides_labels = [&](const std::string& other) { return place_of(other) == place && (!saw_all || (other != place && was_being_replaced(record, place, fault.injected))); };
    return std::ranges::any_of(fault.targets, hides_labels);
  });
}

/// Nor does the zone of a deleted Node outlive the healers that saw it, until one of them has begun its replacement.
bool may_have_lost_zone(const history::RunRecord& record, const std::string& node) {
  if (std::none_of(record.events.begin(), record.events.end(), [](const history::Event& event) { return event.kind == history::event_kind::object && event.fields.contains("zone"); })) return false;
  const std::vector<Remediation> all = remediations(record.events);
  return std::any_of(all.begin(), all.end(), [&](const Remediation& one) {
    const auto deletions = times_of(record, [&one](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_deleted) && fault.is_on(one.node); });
    return place_of(one.node) == place_of(node) && !deletions.empty() && deletions.front().begin < one.started && overlaps(controller_absences(record), deletions.front().begin, one.started);
  });
}

/// The healer takes a Node without labels for a plain worker, but not one to which its owner has given any.
bool has_pool_alone(const history::RunRecord& record, const std::string& node) {
  return follows_node_deleted_unseen(record, node) && !faults_in_place_of(record, node, history::Effect::pool_changed).empty();
}

/// The one that its owner asked for last; "" if he did not, or if the node may be in another.
std::string pool_wanted(const history::RunRecord& record, const std::string& node, const history::Event& seen) {
  const std::vector<history::FaultInterval> changes = faults_in_place_of(record, node, history::Effect::pool_changed), deletions = faults_in_place_of(record, node, history::Effect::node_deleted);
  if (changes.empty() || std::ranges::none_of(changes.back().witnesses, &history::Witness::confirmed)) return "";
  const history::FaultInterval& change = changes.back();
  std::string pool = runtime::text_at(seen.fields, {"pools_asked", change.id});
  // The healer takes a label that is missing for one that a deletion has cost, or that it has yet to hand on.
  if (!deletions.empty() && (pool == "none" || deletions.back().injected >= change.injected)) return "";
  if (change.is_on(node)) return pool != "none" || has_healer_seen_all(record) ? pool : "";
  const bool came_too_late = was_being_replaced(record, place_of(node), change.injected) || was_being_replaced(record, place_of(node), change.injected + std::chrono::seconds(1));
  return came_too_late || !has_healer_seen_all(record) || may_lack_labels(record, node, seen.time) ? "" : pool;
}

}  // namespace

std::size_t count_retired_workers(const history::RunRecord& record) {
  std::set<std::string> retired;
  for (const history::Event& event : record.events) {
    if (event.kind != history::event_kind::object || !event.subject.starts_with("Node/")) continue;
    if (runtime::text_at(event.fields, {"change"}) == "deleted" && runtime::text_at(event.fields, {"wish"}) == "leave_alone") retired.insert(event.subject);
    else retired.erase(event.subject);
  }
  return retired.size();
}

ConductResult check_machines_match_nodes(const history::RunRecord& record) {
  ConductResult result;
  const auto seen = std::find_if(record.events.rbegin(), record.events.rend(), [](const auto& event) { return event.kind == machines_event; });
  if (seen == record.events.rend()) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no healer's machines were listed";
    return result;
  }
  if (const std::string error = runtime::text_at(seen->fields, {"error"}); !error.empty()) {
    result.verdict = Verdict::unknown;
    result.reason = "the machines could not be listed: " + error;
    return result;
  }
  const Json& machines = runtime::list_at(seen->fields, {"machines"});
  const Json& nodes = runtime::list_at(seen->fields, {"nodes"});
  for (const Json& machine : machines) {
    if (!holds(nodes, machine)) result.evidence.push_back("machine " + machine.get<std::string>() + " is no node");
  }
  for (const Json& node : nodes) {
    if (!holds(machines, node)) result.evidence.push_back("node " + node.get<std::string>() + " has no machine");
  }
  for (const Json& node : runtime::list_at(seen->fields, {"unlabelled"})) {
    if (has_pool_alone(record, node.get<std::string>())) continue;
    if (!may_lack_labels(record, node.get<std::string>(), seen->time) && !may_have_lost_zone(record, node.get<std::string>())) result.evidence.push_back("node " + node.get<std::string>() + " lacks the role of a worker, or its zone");
  }
  for (const Json& node : runtime::list_at(seen->fields, {"in_no_pool"})) {
    if (!faults_in_place_of(record, node.get<std::string>(), history::Effect::pool_changed).empty()) continue;
    if (!follows_node_deleted_unseen(record, node.get<std::string>()) && !may_lack_labels(record, node.get<std::string>(), seen->time)) result.evidence.push_back("node " + node.get<std::string>() + " lacks a label that the owner had given to the one before it");
  }
  for (const auto& [node, pool] : runtime::list_at(seen->fields, {"pools"}).items()) {
    const std::string asked = pool_wanted(record, node, *seen);
    if (!asked.empty() && pool != asked) result.evidence.push_back("the pool of node " + node + " is " + pool.dump() + ", and its owner had changed it to " + Json(asked).dump());
  }
  const auto wanted = static_cast<std::size_t>(runtime::integer_at(seen->fields, {"wanted"}));
  if (machines.size() > wanted || machines.size() + count_retired_workers(record) < wanted) result.evidence.push_back(counted(machines.size(), "worker machine") + " where " + std::to_string(wanted) + " are wanted");
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? counted(machines.size(), "machine") + ", each a node" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::machines_match_nodes{
    .name = "machines_match_nodes",
    .claim = "In the end there were as many worker machines as at the start, each of them a node",
    .judge = of_record<check_machines_match_nodes>};

}  // namespace skidpad::check
