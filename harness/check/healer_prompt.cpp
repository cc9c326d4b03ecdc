#include "harness/check/healer_prompt.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/remediation.hpp"
#include "harness/check/worker_absences.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using history::FaultInterval;
using runtime::bool_at;
using runtime::text_at;
namespace kind = history::event_kind;

/// From when on the faults leave the healer nothing to wait for, seen at `now`; none while one lasts that is not of `worker`, away since `since`.
/// @param failing  IDs of those that let its calls fail: it may rest for half as long again as they lasted
/// @param dark  workers whose whole zone is away: that they have no power holds up nothing elsewhere
std::optional<Duration> undisturbed_since(const std::vector<FaultInterval>& faults, const std::set<std::string>& failing, const std::set<std::string>& dark, const std::string& worker, Duration since, Duration now) {
  Duration free{};
  for (const FaultInterval& fault : faults) {
    if (fault.injected > now || delays_machines(fault)) continue;
    const bool is_its_own = fault.targets == std::vector{worker} && fault.effects.has_any({history::Effect::node_silent, history::Effect::node_deleted});
    const bool darkens = fault.effects.has(history::Effect::power_lost) && std::all_of(fault.targets.begin(), fault.targets.end(), [&dark](const std::string& node) { return dark.contains(node); });
    const Duration end = is_its_own || darkens ? fault.injected : fault.healed.value_or(fault.injected);
    if (end > now) return std::nullopt;
    // What was over when the worker went away is forgotten.
    free = std::max(free, end > since && failing.contains(fault.id) ? end + (end - fault.injected) * 3 / 2 : end);
  }
  return free;
}

/// The worker that alone is away, but for those whose turn comes later; end() if it is none or several.
std::map<std::string, Duration>::const_iterator only_one_left(const WorkerAbsences& absences, const std::set<std::string>& excused, const std::set<std::string>& dark) {
  auto found = absences.since.end();
  for (auto worker = absences.since.begin(); worker != absences.since.end(); ++worker) {
    if (excused.contains(worker->first) || dark.contains(worker->first)) continue;
    if (found != absences.since.end()) return absences.since.end();
    found = worker;
  }
  return found;
}

}  // namespace

Duration healers_wait_after(int failures) {
  constexpr Duration retry_first = std::chrono::seconds(10), retry_max = std::chrono::minutes(5);
  Duration wait = retry_first;
  for (int i = 1; i < failures && wait < retry_max; ++i) wait *= 2;
  return std::min(wait, retry_max);
}

ConductResult check_healer_prompt(const history::RunRecord& record) {
  const history::Timers& timers = record.header.timers;
  // After a silence of the API the healer lets kubelets report first.
  const Duration patience = timers.node_monitor_grace_period + time_to_look(record) + std::chrono::seconds(30);
  const std::vector<FaultInterval> faults = history::fault_intervals(record.events);
  std::set<std::string> failing;
  for (const FaultInterval& fault : faults_beyond_workers(record)) failing.insert(fault.id);
  WorkerAbsences absences;
  const auto allowed = static_cast<std::size_t>(std::max<std::int64_t>(1, record.header.expectations.unhealthy_nodes_max.value_or(0)));
  std::set<std::string> excused;  ///< whose replacement failed, or that were told of already
  std::map<std::string, std::pair<int, Duration>> next_try;  ///< by place: replacements so far, and when the next may begin
  bool is_busy = false, acts = false, is_judged = false;
  const Duration at_once = timers.node_monitor_grace_period + timers.node_monitor_period;
  std::set<std::string> dark;
  ConductResult result;
  for (const Event& event : record.events) {
    const auto left = only_one_left(absences, excused, dark);
    if (left != absences.since.end() && !is_busy && absences.unhealthy_count() <= allowed) {
      const auto& [worker, since] = *left;
      const auto free = undisturbed_since(faults, failing, dark, worker, since, event.time);
      const Duration ripe = since + timers.healer_unhealthy_after;
      const Duration due = std::max({ripe, absences.changed, next_try[place_of(worker)].second, free.value_or(Duration::max() / 2)}) + patience;
      is_judged = is_judged || event.time > ripe;
      if (event.time > due && excused.insert(worker).second) result.evidence.push_back("until " + describe(event.time) + " the healer had not begun to replace " + worker + ", which was away since " + describe(since));
    }
    if (history::is_cleanup(event)) break;
    if (event.kind == kind::object && bool_at(event.fields, {"worker"})) {
      absences.follow(event);
      dark = absences.in_dark_zones(at_once);
    }
    if (event.kind != kind::remediation) continue;
    const std::string state = text_at(event.fields, {"state"});
    acts = acts || state == "started";
    is_busy = state == "started" || (is_busy && state != "finished" && state != "failed");
    absences.changed = event.time;
    if (state == "finished") {
      absences.since.erase(event.subject);
      dark = absences.in_dark_zones(at_once);
      auto& [count, time] = next_try[place_of(event.subject)];
      if (event.time - time >= std::chrono::hours(1)) count = 0;
      time = event.time + healers_wait_after(++count);
    }
    if (state == "failed") excused.insert(event.subject);
  }
  if (!acts) return {Verdict::not_applicable, "the healer replaced nobody"};
  if (!is_judged) return {Verdict::not_applicable, "no worker was away for long without being replaced"};
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? "it began as soon as it could" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::healer_prompt{
    .name = "healer_prompt",
    .claim = "The healer began to replace each lost worker soon after it could",
    .judge = of_record<check_healer_prompt>};

}  // namespace skidpad::check
