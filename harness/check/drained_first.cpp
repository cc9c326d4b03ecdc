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
    const bool is_harmless = fault.effects == history::Effects{Effect::node_marked} || fault.effects == history::Effects{Effect::machines_locked} || fault.process == "node_healer" || (fault.effects == history::Effects() && fault.process.empty());
    return !is_of_others && !is_harmless;
  };
  return overlaps(times_of(record, silences), now - record.header.timers.healer_unhealthy_after, now);
}

/// A healer has heard of a worker's return after half a minute, if nothing but the provider's troubles or one failing call has held it up.
bool must_know_of_return(const history::RunRecord& record, const std::string& node, Duration returned, Duration now) {
  const auto fails_a_call = [](const history::FaultInterval& fault) { return is_failing_mishap(fault) && fault.process == "node_healer"; };
  const auto leaves_its_sight = [&](const history::FaultInterval& fault) { return hits_provider(fault) || fails_a_call(fault); };
  const auto hits_it_again = [&](const history::FaultInterval& fault) { return fault.is_on(node) && fault.injected <= now && fault.healed.value_or(now) > returned; };
  if (now - returned <= std::chrono::seconds(30) || times_of(record, fails_a_call).size() > 1) return false;
  return !overlaps(hindrances(record, leaves_its_sight), Duration::zero(), now) && times_of(record, hits_it_again).empty();
}

/// For how long between `from` and `to` the node was paused, or healers were kept down and nobody took over.
Duration held_up(const history::RunRecord& record, const std::string& node, Duration from, Duration to) {
  const std::vector<Duration> elections = handovers(record, "node-healer");
  Duration longest{};
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const auto next = std::upper_bound(elections.begin(), elections.end(), fault.injected);
    const bool kept_down = fault.process == "node_healer" && fault.effects.has(Effect::process_ended) && fault.healed;
    if (kept_down && fault.injected >= from && next != elections.end() && *fault.healed <= *next && *next <= to) longest = std::max(longest, *next - fault.injected);
    if (fault.effects.has(Effect::node_marked) && fault.is_on(node) && fault.injected >= from && fault.healed && *fault.healed <= to) longest = std::max(longest, *fault.healed - fault.injected);
  }
  return longest;
}

}  // namespace

ConductResult check_drained_first(const history::RunRecord& record) {
  std::set<std::string> ready;
  std::map<std::string, Duration> replaced_since;  ///< workers that were Ready then, or when they came back, and still are
  std::set<std::string> silent_replaced;           ///< workers that were silent when their replacement began
  std::map<std::string, std::string> node_of;      ///< by pod of the workload that was not evicted
  ConductResult result{Verdict::not_applicable, "no worker that was well was replaced"};
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == history::event_kind::remediation) {
      if (text_at(event.fields, {"state"}) == "started" && ready.contains(event.subject)) replaced_since.try_emplace(event.subject, event.time);
      if (text_at(event.fields, {"state"}) == "started" && !replaced_since.contains(event.subject)) silent_replaced.insert(event.subject);
      if (text_at(event.fields, {"state"}) == "failed") {
        replaced_since.erase(event.subject);
        silent_replaced.erase(event.subject);
      }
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
      if (silent_replaced.contains(node)) replaced_since.try_emplace(node, event.time);
      continue;
    }
    ready.erase(node);
    const auto begun = replaced_since.extract(node);
    if (!begun || (silent_replaced.contains(node) ? !must_know_of_return(record, node, begun.mapped(), event.time) : may_have_been_silenced(record, node, event.time))) continue;
    if (result.verdict == Verdict::not_applicable) result = {Verdict::pass, "each was empty when it went, or had been drained in vain for long"};
    const auto left = static_cast<std::size_t>(std::count_if(node_of.begin(), node_of.end(), [&node](const auto& pod) { return pod.second == node; }));
    // The healer counts from its decision, which it may tell later.
    const Duration drained_for = event.time - begun.mapped() - held_up(record, node, begun.mapped(), event.time);
    if (left == 0 || 2 * drained_for >= record.header.timers.healer_unhealthy_after) continue;
    result.evidence.push_back("at " + describe(event.time) + ": " + node + " went with " + counted(left, "pod") + " on it, after a healer had had " + describe(drained_for) + " to drain it");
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
