#include "harness/check/drained_first.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using runtime::bool_at;
using runtime::text_at;

/// By hitting the node, or those who hear it.
bool may_have_been_silenced(const history::RunRecord& record, const std::string& node, Duration now) {
  const std::set<std::string> workers = workers_of(record);
  const auto silences = [&](const history::FaultInterval& fault) {
    const bool is_of_others = is_on(workers, fault) && !fault.is_on(node);
    const bool is_harmless = fault.effects == history::Effects{Effect::node_marked} || fault.process == "node_healer" || (fault.effects == history::Effects() && fault.process.empty());
    return !is_of_others && !is_harmless;
  };
  return overlaps(times_of(record, silences), now - record.header.timers.healer_unhealthy_after, now);
}

/// Of the healer that led at that time. One that takes over begins its patience anew.
Duration leads_since(const history::RunRecord& record, Duration time) {
  const std::vector<Duration> elections = handovers(record, "node-healer");
  const auto next = std::upper_bound(elections.begin(), elections.end(), time);
  return next == elections.begin() ? Duration::zero() : *std::prev(next);
}

}  // namespace

ConductResult check_drained_first(const history::RunRecord& record) {
  std::set<std::string> ready;
  std::map<std::string, Duration> replaced_since;  ///< workers that were Ready then, and still are
  std::map<std::string, std::string> node_of;      ///< by pod of the workload that was not evicted
  ConductResult result{Verdict::not_applicable, "no worker that was well was replaced"};
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::remediation) {
      if (text_at(event.fields, {"state"}) == "started" && ready.contains(event.subject)) replaced_since.try_emplace(event.subject, event.time);
      if (text_at(event.fields, {"state"}) == "failed") replaced_since.erase(event.subject);
    }
    if (event.kind != history::event_kind::object) continue;
    const bool is_gone = text_at(event.fields, {"change"}) == "deleted";
    if (event.subject.starts_with("Pod/") && text_at(event.fields, {"layer"}) == "workload") {
      // A kubelet tells the end of a pod before that goes. One that goes while it runs was deleted by force.
      const bool is_forced = is_gone && text_at(event.fields, {"phase"}) == "Running" && replaced_since.contains(text_at(event.fields, {"node"}));
      if (!is_forced && (is_gone || bool_at(event.fields, {"deleting"}))) node_of.erase(event.subject);
      else node_of[event.subject] = text_at(event.fields, {"node"});
    }
    if (!event.subject.starts_with("Node/")) continue;
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    if (!is_gone && bool_at(event.fields, {"healthy"})) {
      ready.insert(node);
      continue;
    }
    ready.erase(node);
    const auto begun = replaced_since.extract(node);
    if (!begun || may_have_been_silenced(record, node, event.time)) continue;
    if (result.verdict == Verdict::not_applicable) result = {Verdict::pass, "each was empty when it went, or had been drained in vain for long"};
    const auto left = static_cast<std::size_t>(std::count_if(node_of.begin(), node_of.end(), [&node](const auto& pod) { return pod.second == node; }));
    // The healer counts from its decision, which it may tell later.
    const Duration drained_for = event.time - std::max(begun.mapped(), leads_since(record, event.time - record.header.timers.node_monitor_grace_period));
    if (left == 0 || 2 * drained_for >= record.header.timers.healer_unhealthy_after) continue;
    result.evidence.push_back("at " + describe(event.time) + ": " + node + " went with " + counted(left, "pod") + " on it, " + describe(drained_for) + " after the healer could begin to drain it");
  }
  if (result.evidence.empty()) return result;
  result.verdict = Verdict::fail;
  result.reason = result.evidence.front();
  return result;
}

const GuaranteeType guarantee::drained_before_replaced{
    .name = "drained_before_replaced",
    .claim = "No worker that was well lost its machine before it had been drained",
    .judge = of_record<check_drained_first>};

}  // namespace skidpad::check
