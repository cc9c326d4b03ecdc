/// @file judges.hpp
/// The guarantees of the node healer and the pod spreader. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/remediations.hpp"
#include "harness/check/waiver.hpp"
#include "harness/suites/node_healing/events.hpp"

namespace skidpad::suites::node_healing {

using namespace check;
using namespace std::chrono_literals;

namespace guarantee {
extern const GuaranteeType one_remediation_at_a_time, fuse_respected, healer_patient, healer_persistent, healer_prompt,
    replaced_nodes_cleared, drained_before_replaced, machine_gone_first, urgent_replaced_first, fuse_told, healer_metrics_exact,
    nodes_replaced_exactly, owner_heeded, machines_match_nodes, dark_zone_left_alone, workload_spread, moves_bounded, single_writer;
}

std::vector<Waiver> waivers();

/// The healer's backoff after that many replacements in one worker's slot have failed, or did not last.
inline Duration healers_wait_after(int failures) { return std::min<Duration>(10s * (1 << std::clamp(failures - 1, 0, 5)), 5min); }

/// How many workers may be unhealthy while the healer still acts.
inline std::size_t unhealthy_workers_max(const Observed& run) {
  return static_cast<std::size_t>(std::max<std::int64_t>(1, run.expected.unhealthy_nodes_max.value_or(0)));
}

/// The common subject of a worker and its replacements.
inline std::string lineage_of(const std::string& worker) { return "the place of " + place_of(worker); }

/// Whether a replacement in that worker's place had begun and not finished.
inline bool was_being_replaced(const std::vector<Remediation>& all, const std::string& worker, Duration now) {
  const auto last = std::find_if(all.rbegin(), all.rend(),
                                 [&](const Remediation& one) { return place_of(one.node) == place_of(worker) && one.started < now; });
  return last != all.rend() && !(last->finished && last->ended < now);
}

}  // namespace skidpad::suites::node_healing
