#include "harness/check/whole_after_faults.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/release_events.hpp"
#include "harness/check/remediation.hpp"

namespace skidpad::check {
namespace {

constexpr int floors = 3;
constexpr int polls_for_work = 12;

/// When the run looked at the cluster for the last time: what the harness takes back from then on is its own tidying up.
Duration last_look(const history::RunRecord& record) {
  for (const history::PhaseInterval& phase : history::phase_intervals(record.events)) {
    if (phase.name == "steady_state_after" || phase.name == "cleanup") return phase.begin;
  }
  return history::end_time(record);
}

Duration end_of_faults(const std::vector<history::FaultInterval>& faults, Duration last_look) {
  Duration end{};
  for (const history::FaultInterval& fault : faults) end = std::max(end, fault.healed && *fault.healed <= last_look ? std::min(*fault.healed + fault.lingers, last_look) : fault.injected);
  return end;
}

/// While a cluster goes to another release, one instance after the other is away because its owner wants that.
Duration end_of_upgrades(const history::RunRecord& record, Duration last_look) {
  Duration end{};
  bool is_under_way = false;
  for (const history::Event& event : record.events) {
    if (event.kind != cluster_version_event || event.time > last_look) continue;
    const bool progresses = runtime::text_at(event.fields, {"conditions", "Progressing"}) == "True";
    if (is_under_way && !progresses) end = event.time;
    is_under_way = progresses;
  }
  return is_under_way ? last_look : end;
}

/// A node healer cannot tell a new worker that is lost before it has seen it Ready from one that is slow to join.
bool hits_awaited_replacement(const std::vector<Remediation>& remediations, const history::FaultInterval& fault) {
  if (!fault.effects.has_any({history::Effect::node_silent, history::Effect::node_deleted})) return false;
  return std::any_of(remediations.begin(), remediations.end(), [&fault](const Remediation& one) {
    const auto replaces_it = [&one](const std::string& node) { return node != one.node && place_of(node) == place_of(one.node); };
    return !one.finished && one.started <= fault.injected && one.ended.value_or(Duration::max()) > fault.injected && std::any_of(fault.targets.begin(), fault.targets.end(), replaces_it);
  });
}

/// Those that the scenario wants whole again; without a word from it all.
std::vector<LayerRecovery> judged_layers(const history::RunRecord& record, const Recovery& recovery) {
  const auto& named = record.header.expectations.layers_restored;
  std::vector<LayerRecovery> judged;
  for (const LayerRecovery& layer : recovery.layers) {
    if (!layer.levels.empty() && (named.empty() || std::find(named.begin(), named.end(), layer.layer) != named.end())) judged.push_back(layer);
  }
  return judged;
}

/// Until when the layer had less than it should, as far as `end`; none if it never had after `from`.
std::optional<Duration> lacking_until(const LayerRecovery& layer, Duration from, Duration end) {
  std::optional<Duration> until;
  for (std::size_t i = 0; i < layer.levels.size(); ++i) {
    const Duration next = i + 1 < layer.levels.size() ? std::min(layer.levels[i + 1].first, end) : end;
    if (layer.levels[i].second < layer.wanted && next > from && layer.levels[i].first < end) until = next;
  }
  return until;
}

}  // namespace

Duration whole_again_within(const history::RunRecord& record, const Floor& floor) {
  return floors * floor.longest + std::max<Duration>(polls_for_work * record.header.timers.healer_poll_interval, std::chrono::minutes(1));
}

ConductResult check_whole_after_faults(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults, const Recovery& recovery, const std::vector<std::optional<Floor>>& floors) {
  if (!recovery.injected) return {Verdict::not_applicable, "no fault in this run"};
  const std::vector<Remediation> replacements = remediations(record.events);
  ConductResult result;
  std::optional<Duration> latest;
  Duration within{};
  bool lacks_still = false;
  std::size_t round = 0;
  for (auto first = faults.begin(); first != faults.end(); ++round) {
    const auto next = std::find_if(first + 1, faults.end(), begins_round);
    const std::vector<history::FaultInterval> of_round(first, next);
    const Duration end = next == faults.end() ? last_look(record) : next->injected;
    first = next;
    if (!floors.at(round)) continue;
    const Duration over = std::max(end_of_faults(of_round, end), end_of_upgrades(record, end));
    within = whole_again_within(record, *floors[round]);
    const auto is_waited_out = [&replacements](const history::FaultInterval& fault) { return hits_awaited_replacement(replacements, fault); };
    if (std::any_of(of_round.begin(), of_round.end(), is_waited_out)) within += record.header.timers.healer_never_joined_after;
    for (const LayerRecovery& layer : judged_layers(record, recovery)) {
      const Duration lacking = lacking_until(layer, over, end).value_or(over) - over;
      latest = std::max(latest.value_or(lacking), lacking);
      // One that has lost its Lease in outage after outage waits ever longer for its kubelet's next try.
      const Duration restart = layer.layer == "controllers" && round > 1 && !faults_beyond_workers(record).empty() ? record.header.timers.kubelet_backoff_max : Duration::zero();
      if (lacking > within + restart) result.evidence.push_back(layer.layer + " was not whole " + describe(lacking) + " after the last fault" + (next == faults.end() ? "" : " before the cluster was given rest") + ", limit " + describe(within + restart));
      lacks_still = lacks_still || (next == faults.end() && lacking > Duration::zero() && layer.last < layer.wanted);
    }
  }
  if (!result.evidence.empty()) {
    result.verdict = Verdict::fail;
    result.reason = result.evidence.front();
  } else if (!latest) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no timer bounds this recovery";
  } else if (lacks_still) {
    result.verdict = Verdict::not_applicable;
    result.reason = "the record ends before the limit of " + describe(within);
  } else {
    result.reason = "whole " + describe(*latest) + " after the last fault, limit " + describe(within);
  }
  return result;
}

const GuaranteeType guarantee::whole_after_faults{
    .name = "whole_after_faults",
    .claim = "Soon after the last fault everything was whole, and stayed so",
    .judge = [](const JudgedRun& run) { return check_whole_after_faults(run.record, run.faults, run.recovery, floors_of_rounds(run.record)); }};

}  // namespace skidpad::check
