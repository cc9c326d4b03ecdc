#include "harness/check/traces.hpp"

#include <algorithm>
#include <set>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {

using runtime::text_at;

namespace {

/// Nodes that were closed before anything was done to the cluster: their owner had his reasons.
std::set<std::string> cordoned_before(const history::RunRecord& record) {
  std::set<std::string> nodes;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::fault_injected) break;
    if (event.kind != history::event_kind::object || !event.subject.starts_with("Node/")) continue;
    if (runtime::bool_at(event.fields, {"unschedulable"})) nodes.insert(event.subject);
    else nodes.erase(event.subject);
  }
  return nodes;
}

/// Its owner closed the node, or a controller cannot finish its work on it. A wish for an upgrade, or a process that ended, explains none.
bool explains_cordon(const history::FaultInterval& fault) {
  using enum history::Effect;
  return fault.kind == "drain_node" || fault.effects.has_any({power_lost, machine_gone, node_silent, node_deleted, node_marked});
}

}  // namespace

ConductResult check_traces(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  const auto look = std::find_if(record.events.rbegin(), record.events.rend(), [](const history::Event& event) { return event.kind == traces_event; });
  if (look == record.events.rend()) return left_out();
  const std::set<std::string> before = cordoned_before(record);
  const auto is_held = [&](const std::string& object) {
    if (before.contains(object)) return true;
    return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) {
      const bool lasts = !fault.healed || *fault.healed > look->time;
      return lasts && explains_cordon(fault) && std::any_of(fault.targets.begin(), fault.targets.end(), [&](const std::string& target) { return object == "Node/" + target; });
    });
  };
  ConductResult result{Verdict::pass, "no cordon, mark or Lease was left of any controller's work"};
  for (const Json& trace : runtime::list_at(look->fields, {"left"})) {
    const std::string object = text_at(trace, {"object"}), what = text_at(trace, {"what"});
    if (what != cordon_trace || !is_held(object)) result.evidence.push_back(object + " " + what);
  }
  if (result.evidence.empty()) return result;
  result.verdict = Verdict::fail;
  result.reason = "at " + describe(look->time) + ": " + result.evidence.front();
  return result;
}

const GuaranteeType guarantee::no_traces_left{
    .name = "no_traces_left",
    .claim = "In the end controllers had taken off what they put on objects while they worked",
    .judge = [](const JudgedRun& run) { return check_traces(run.record, run.faults); }};

}  // namespace skidpad::check
