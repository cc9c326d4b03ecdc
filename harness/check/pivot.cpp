#include "harness/check/pivot.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_handover.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

/// Who leaves hands its Leases over. Otherwise nobody schedules or controls anything until they have run out.
void judge_handover(const history::RunRecord& record, const history::Event& look, std::vector<std::string>& evidence) {
  const Duration left = look.time;
  const Duration late = record.header.timers.leader_lease_duration / 2 + heard_late_max;
  // Of one that had to start again nobody can tell which Leases it holds, and a living leader must not lose its own.
  if (overlaps(times_of(record, [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::power_lost) && fault.is_on(look.subject); }), Duration::zero(), left)) return;
  // They run on, and lead, for as long as their kubelet hangs.
  if (overlaps(times_of(record, [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent) && fault.is_on(look.subject); }), last_look_before(look), left + late)) return;
  // It frees the Leases by one try, and no harm is done if that fails, or if it has ended before.
  const Duration may_have_ended = last_look_before(look) - record.header.timers.kubelet_restart_delay - heard_late_max;
  if (overlaps(times_of(record, [](const history::FaultInterval& fault) { return fault.process == "skidpad_bootstrap"; }), may_have_ended, left + late)) return;
  std::map<std::string, std::string> holders;
  for (const history::Event& event : record.events) {
    // What is restored brings Leases back that belong to nobody.
    const bool restored = history::effects_of(event).has(history::Effect::disk_lost);
    if (history::is_cleanup(event) || restored || (event.kind == history::event_kind::fault_injected && event.time > last_look_before(look))) return;
    const bool is_lease = event.kind == history::event_kind::object && (event.subject == "Lease/kube-system/kube-controller-manager" || event.subject == "Lease/kube-system/kube-scheduler");
    if (!is_lease) continue;
    const std::string holder = runtime::text_at(event.fields, {"holder"});
    const std::string before = std::exchange(holders[event.subject], holder);
    const Duration taken = event.time - std::chrono::milliseconds(runtime::integer_at(event.fields, {"held_ms"}));
    if (!before.empty() && !holder.empty() && before != holder && taken > left + late)
      evidence.push_back("the temporary control plane left at " + describe(left) + ", and " + event.subject + " had to run out before " + holder + " could take it at " + describe(taken));
  }
}

/// Then it may have been ready, and the temporary control plane gone, before the fault.
bool was_silenced_between_looks(const history::RunRecord& record, const std::string& node, const history::Event& look) {
  const auto silences_it = [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_silent) && fault.is_on(node) && fault.injected > last_look_before(look) && fault.injected <= look.time; };
  return !times_of(record, silences_it).empty();
}

/// Off since before the temporary control plane came, and for so long that it counts as lost.
bool is_lost(const history::RunRecord& record, const std::string& node, Duration came, Duration now) {
  const auto keeps_it_off = [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::power_lost) && fault.is_on(node) && fault.injected <= came && fault.healed.value_or(now) >= now; };
  return now - came >= record.header.timers.node_lease_duration / 2 && !times_of(record, keeps_it_off).empty();
}

/// By node; none while it is not ready.
using ReadySince = std::map<std::string, std::optional<Duration>>;

/// A lost node is not waited for once the others are ready.
void judge_wait(const history::RunRecord& record, const ReadySince& ready_since, Duration came, Duration now, std::vector<std::string>& evidence) {
  const auto is_missed = [](const auto& node) { return !node.second; };
  if (std::count_if(ready_since.begin(), ready_since.end(), is_missed) != 1) return;
  const auto lost = std::find_if(ready_since.begin(), ready_since.end(), is_missed);
  Duration others_ready = came;
  for (const auto& [node, since] : ready_since) others_ready = std::max(others_ready, since.value_or(came));
  const Duration due = others_ready + record.header.timers.node_lease_duration + std::chrono::minutes(1);
  if (now <= due || !is_lost(record, lost->first, came, due)) return;
  const auto is_of_etcd = [](const history::Event& event) { return event.kind == etcd_handover_event; };
  if (overlaps(times_of(record, [&](const history::FaultInterval& fault) { return fault.targets != std::vector{lost->first}; }), others_ready, due)) return;
  if (std::any_of(record.events.begin(), record.events.end(), is_of_etcd)) return;  // etcd needs each node to move into its pods
  evidence.push_back("at " + describe(due) + " the temporary control plane still waited for " + lost->first + ", which was off, and all others were ready since " + describe(others_ready));
}

}  // namespace

ConductResult check_pivoted_when_ready(const history::RunRecord& record) {
  ConductResult result;
  ReadySince ready_since;
  std::set<std::string> ready_beside;         ///< at some time while there was a temporary control plane
  std::set<std::string> temporary;            ///< nodes
  std::vector<std::string> left_early;        ///< unless it comes back by itself: then it had failed
  std::size_t pivots = 0;
  const history::Event* left = nullptr;       ///< the look that missed the last one
  bool hosts_itself = false;                  ///< until a machine begins anew with an empty disk
  bool began_again = false;
  Duration came{};                            ///< the last temporary one
  const auto keep = [&] { std::move(left_early.begin(), left_early.end(), std::back_inserter(result.evidence)), left_early.clear(); };
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    const history::Effects effects = history::effects_of(event);
    if (effects.has_any({history::Effect::power_lost, history::Effect::disk_lost}) && temporary.empty()) keep();
    if (effects.has(history::Effect::disk_lost) && !effects.has(history::Effect::machine_gone)) hosts_itself = false;
    if (event.kind != pivot_event) continue;
    if (!temporary.empty() && result.evidence.empty()) judge_wait(record, ready_since, came, event.time, result.evidence);
    const std::string& node = event.subject;
    if (runtime::bool_at(event.fields, {"ready"})) {
      ready_since[node] = ready_since[node].value_or(event.time);
      ready_beside.insert(node);
    } else {
      ready_since[node].reset();
    }
    const bool here = runtime::integer_at(event.fields, {"temporary"}) > 0;
    if (here == temporary.contains(node)) continue;
    if (here) {
      if (!temporary.empty()) result.evidence.push_back("at " + describe(event.time) + " a temporary control plane was on " + node + " and on " + *temporary.begin());
      if (hosts_itself) result.evidence.push_back("at " + describe(event.time) + " a temporary control plane came back to " + node + ", and nothing had been lost");
      began_again = began_again || !left_early.empty();
      left_early.clear();
      ready_beside.clear();
      for (const auto& [other, since] : ready_since)
        if (since) ready_beside.insert(other);
      temporary.insert(node);
      came = event.time;
      continue;
    }
    temporary.erase(node);
    ++pivots;
    left = &event;
    for (const auto& [other, since] : ready_since) {
      if (!ready_beside.contains(other) && !was_silenced_between_looks(record, other, event) && !is_lost(record, other, came, event.time)) left_early.push_back("at " + describe(event.time) + " the temporary control plane left " + node + ", and that of " + other + " had not been ready yet");
    }
    hosts_itself = left_early.empty();
  }
  keep();
  // Of one that failed and began again nobody can tell which Leases it holds either.
  if (left != nullptr && !began_again) judge_handover(record, *left, result.evidence);
  for (const std::string& node : temporary) result.evidence.push_back("the temporary control plane never left " + node);
  result.verdict = pivots == 0 && temporary.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  if (result.verdict == Verdict::not_applicable) result.reason = "no temporary control plane was seen";
  else if (!result.evidence.empty()) result.reason = result.evidence.front();
  else result.reason = "the temporary control plane left when every node's own had been ready";
  return result;
}

const GuaranteeType guarantee::pivoted_when_ready{
    .name = "pivoted_when_ready",
    .claim = "A temporary control plane was on one node, and left it when every node's own had been ready",
    .judge = of_record<check_pivoted_when_ready>};

}  // namespace skidpad::check
