#include "harness/check/recovery_limits.hpp"

#include <algorithm>

#include "harness/check/api_server_start.hpp"
#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/machines.hpp"

namespace skidpad::check {

std::optional<Duration> recovery_limit(const history::Expectations& expectations, const std::optional<Floor>& floor) {
  std::optional<Duration> limit = expectations.deadline;
  if (expectations.recovery_floor_factor && floor) {
    const auto scaled = runtime::from_seconds(runtime::seconds(floor->shortest) * *expectations.recovery_floor_factor) + expectations.recovery_slack;
    const Duration fair = std::max(scaled, floor->longest);
    limit = limit ? std::min(*limit, fair) : fair;
  }
  return limit;
}

std::optional<Duration> recovery_limit(const history::RunRecord& record, const Recovery& recovery, const std::optional<Floor>& floor) {
  std::optional<Duration> limit = recovery_limit(record.header.expectations, floor);
  if (limit) *limit += 2 * api_absence_excused(record, recovery);
  return limit;
}

ConductResult check_recovery_time(const history::RunRecord& record, const Recovery& recovery, const std::optional<Floor>& floor) {
  if (!recovery.injected) return {Verdict::not_applicable, "no fault in this run"};
  const std::optional<Duration> limit = recovery_limit(record, recovery, floor);
  std::vector<std::string> evidence;
  if (floor) {
    evidence.push_back("timers in force allow " + describe(floor->shortest) + " at the least and explain " + describe(floor->longest));
    for (const FloorTerm& term : floor->terms) evidence.push_back(term.phase + ": " + term.what + ", " + describe(term.shortest) + " to " + describe(term.longest));
  }
  if (!recovery.recovery_time) {
    const Duration waited = recovery.since_fault(history::end_time(record));
    ConductResult result{Verdict::fail, "not recovered " + describe(waited) + " after the fault, when the record ends", std::move(evidence)};
    const bool too_late_already = limit && waited > *limit;
    return too_late_already ? result : by_absence(std::move(result));
  }
  const Duration took = *recovery.recovery_time;
  std::string reason = "recovered in " + describe(took);
  if (floor) {
    reason += ", floor " + describe(floor->shortest);
    if (took < floor->shortest) reason += recovery.always_left ? " (faster than the timers alone allow: something other than they was at work)" : " (a fault left the steady state untouched)";
  }
  if (!limit) return {Verdict::not_applicable, reason + ", no limit asked for", std::move(evidence)};
  reason += ", limit " + describe(*limit);
  return {took <= *limit ? Verdict::pass : Verdict::fail, std::move(reason), std::move(evidence)};
}

ConductResult check_phase(const Recovery& recovery, Phase phase, Duration within) {
  if (!recovery.injected) return {Verdict::not_applicable, "no fault in this run"};
  const auto found = recovery.milestones.find(phase);
  if (found == recovery.milestones.end()) return by_absence({Verdict::fail, "never seen, limit " + describe(within)});
  const Duration took = recovery.since_fault(found->second.time);
  return {took <= within ? Verdict::pass : Verdict::fail, describe(took) + " after the fault, limit " + describe(within), {found->second.evidence}};
}

namespace {

/// Whether the kubelet may still hold back a program of this layer that faults have ended again and again. It ends a frozen one itself.
bool is_held_back(const history::RunRecord& record, const std::string& layer) {
  const history::Timers& timers = record.header.timers;
  Duration wait = timers.kubelet_backoff_initial, last{};
  std::size_t ends = 0;
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    if (fault.layer != layer || !fault.effects.has_any({history::Effect::process_ended, history::Effect::process_frozen})) continue;
    if (++ends > 1) wait = std::min(2 * wait, timers.kubelet_backoff_max);
    last = std::max(fault.injected, fault.healed.value_or(fault.injected));
  }
  return ends > 1 && history::end_time(record) < last + wait + timers.kubelet_relist_period + 2 * timers.probe_period;
}

}  // namespace

ConductResult check_redundancy(const history::RunRecord& record, const Recovery& recovery) {
  if (!recovery.injected) return {Verdict::not_applicable, "no fault in this run"};
  const auto& named = record.header.expectations.layers_restored;
  std::vector<std::string> evidence, missing, doubtful, unseen;
  for (const std::string& layer : named) {
    const LayerRecovery* found = find_layer(recovery, layer);
    if (!found || found->levels.empty()) unseen.push_back(layer);
  }
  std::size_t watched = 0;
  for (const LayerRecovery& layer : recovery.layers) {
    if (!named.empty() && std::find(named.begin(), named.end(), layer.layer) == named.end()) continue;
    if (layer.levels.empty()) continue;
    ++watched;
    evidence.push_back(layer.layer + ": " + std::to_string(layer.wanted) + " before, lowest " + std::to_string(layer.lowest) + ", now " + std::to_string(layer.last));
    const auto retired = static_cast<std::int64_t>(layer.layer == "nodes" ? count_retired_workers(record) : 0);
    if (layer.last + retired >= layer.wanted || is_held_back(record, layer.layer)) continue;
    // A run may end right after bad links, in the middle of an election.
    const Duration since = layer.levels.back().first;
    const bool is_doubtful = (layer.layer == "etcd" || layer.layer == "api") && overlaps(spoiled_packets(record), history::end_time(record) - heard_late_max, since);
    (is_doubtful ? doubtful : missing).push_back(layer.layer + " " + std::to_string(layer.last) + "/" + std::to_string(layer.wanted));
  }
  if (!missing.empty()) return by_absence({Verdict::fail, "not whole at the end: " + listed(missing), std::move(evidence)});
  if (!doubtful.empty()) return {Verdict::unknown, "not whole when the run ended, just after packets had been lost or delayed: " + listed(doubtful), std::move(evidence)};
  if (!unseen.empty()) return {Verdict::unknown, "never watched: " + listed(unseen), std::move(evidence)};
  if (watched == 0) return {Verdict::unknown, "no layer was watched"};
  return {Verdict::pass, counted(watched, "layer") + " whole at the end", std::move(evidence)};
}

namespace {

/// The report names a phase only where the scenario sets a limit for it.
template <Phase phase>
ConductResult judge_phase(const JudgedRun& run) {
  const auto& limits = run.record.header.expectations.phases_within;
  const auto within = limits.find(std::string(name(phase)));
  return within == limits.end() ? left_out() : check_phase(run.recovery, phase, within->second);
}

}  // namespace

const GuaranteeType guarantee::recovery_within_limit{
    .name = "recovery_within_limit",
    .claim = "The steady state was regained in time",
    .judge = [](const JudgedRun& run) { return check_recovery_time(run.record, run.recovery, run.floor); }};

const GuaranteeType guarantee::detected_in_time{
    .name = "detected_in_time",
    .claim = "The recovery phase \"detected\" was reached in time",
    .judge = judge_phase<Phase::detected>};

const GuaranteeType guarantee::decided_in_time{
    .name = "decided_in_time",
    .claim = "The recovery phase \"decided\" was reached in time",
    .judge = judge_phase<Phase::decided>};

const GuaranteeType guarantee::acted_in_time{
    .name = "acted_in_time",
    .claim = "The recovery phase \"acted\" was reached in time",
    .judge = judge_phase<Phase::acted>};

const GuaranteeType guarantee::converged_in_time{
    .name = "converged_in_time",
    .claim = "The recovery phase \"converged\" was reached in time",
    .judge = judge_phase<Phase::converged>};

const GuaranteeType guarantee::redundancy_back_in_time{
    .name = "redundancy_back_in_time",
    .claim = "The recovery phase \"redundancy_back\" was reached in time",
    .judge = judge_phase<Phase::redundancy_back>};

const GuaranteeType guarantee::redundancy_restored{
    .name = "redundancy_restored",
    .claim = "Every layer has its full redundancy back",
    .judge = [](const JudgedRun& run) { return check_redundancy(run.record, run.recovery); }};

}  // namespace skidpad::check
