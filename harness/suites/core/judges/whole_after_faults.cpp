// Whether every layer is healthy soon after the faults, and stays healthy. The limit follows from the timers, so no scenario has to set
// one.
#include "harness/check/plane_moves.hpp"
#include "harness/history/object_events.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// Three times the floor, plus time for the work itself.
Duration whole_again_within(const history::Timers& timers, const Floor& floor) {
  return 3 * floor.longest + std::max<Duration>(12 * timers.healer_poll_interval, 1min);
}

/// Reverting a fault after the last check is only the harness's cleanup, and does not count as the fault's end.
Duration end_of_faults(std::span<const FaultInterval> faults, Duration last_look) {
  Duration end{};
  for (const FaultInterval& fault : faults) {
    end = std::max(end, fault.healed && *fault.healed <= last_look ? std::min(fault.over(), last_look) : fault.injected);
  }
  return end;
}

Findings judge_whole_after_faults(const JudgedRun& run) {
  Findings found;
  if (!run.recovery.injected) return found.nothing_to_judge("no fault in this run");
  const std::vector<std::optional<Floor>> floors = floors_of_waves(run.record);
  std::optional<Duration> latest;
  Duration within{};
  bool lacks_still = false;
  std::size_t round = 0;
  for (auto first = run.faults.begin(); first != run.faults.end(); ++round) {
    const auto next = std::find_if(first + 1, run.faults.end(), begins_wave);
    const Duration end = next == run.faults.end() ? run.phase("steady_state_after").value_or(run.end) : next->injected;
    Duration over = end_of_faults({std::exchange(first, next), next}, end);
    // Until a move of the planes ends, the layers change on request.
    for (const Duration moved : ends_of_moves(run)) over = moved <= end ? std::max(over, moved) : over;
    if (!floors.at(round)) continue;
    within = whole_again_within(run.timers, *floors[round]);
    for (const LayerRecovery& layer : run.recovery.layers) {
      if (!layer.is_judged || layer.layer == history::objects_layer) continue;
      Duration until = over;
      for (const Interval lack : layer.lacking) until = lack.begin < end ? std::max(until, std::min(lack.end, end)) : until;
      latest = std::max(latest.value_or(Duration::zero()), until - over);
      found.lasted({"late", layer.layer}, {over, until}, within,
                   layer.layer + " was not fully healthy " + describe(until - over) + " after the last fault" +
                       (next == run.faults.end() ? "" : " of a round") + ", limit " + describe(within));
      lacks_still = lacks_still || (next == run.faults.end() && !layer.is_whole);
    }
  }
  if (!latest) return found.nothing_to_judge("no timer bounds this recovery");
  if (lacks_still) return found.nothing_to_judge("the record ends before the limit of " + describe(within));
  return found.held("fully healthy " + describe(*latest) + " after the last fault, limit " + describe(within));
}

}  // namespace

const GuaranteeType guarantee::whole_after_faults{
    .name = "whole_after_faults",
    .claim = "Every layer was healthy soon after the last fault, and stayed healthy",
    .when = "the timers bound the recovery from the faults",
    .details =
        "The limit is three times what the timers explain, plus time for the work. If a replacement is lost before the node healer has "
        "seen it join, `healer_never_joined_after` is added. The layer `objects` is left to `recovery_within_limit`, because no timer of "
        "the cluster bounds an application.",
    .extent = Extent::outcome,
    .judge_faults = judge_whole_after_faults,
    .traits = about_recovery};

}  // namespace skidpad::suites::core
