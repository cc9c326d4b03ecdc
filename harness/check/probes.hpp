/// @file probes.hpp
/// What a user of the workload noticed: gaps, downtime, latency, from recorded probes.
/// A gap runs from the call of the first failed probe to the return of the first good one after it, so it never hides a
/// slow answer. Silence is time in which nobody probed: then nobody knows, and a verdict on it is unknown.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "harness/check/calm.hpp"
#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

using runtime::Duration;

struct Gap {
  Duration begin{};
  Duration end{};
  std::size_t probes_failed = 0;
  bool ended = false;            ///< false: still down when the record ends
  std::string first_error;
};

struct ProbeSummary {
  std::string probe;
  bool asks_api = false;         ///< an API server, not the workload
  std::size_t sent = 0;
  std::size_t answered = 0;
  std::vector<Gap> gaps;
  Duration downtime{};           ///< the sum of the gaps
  Duration gap_longest{};
  Duration silence_longest{};    ///< between one call and the next
  Duration silence_begin{};
  Duration latency_p50{};        ///< of answered probes; zero when there are none
  Duration latency_p99{};
  Duration latency_max{};
};

/// Each probe's summary, by name. Only operations named "probe" count; a probe may have several clients.
/// @param skipped  times that are neither silence nor latency
std::vector<ProbeSummary> summarise_probes(std::span<const history::Operation> operations, const std::vector<Disturbance>& skipped = {});

/// Probes' downtime and longest gaps, against the limits per probe, which are `api_excused` longer for those of the API. Silence makes it unknown.
ConductResult check_downtime(const history::RunRecord& record, const std::vector<ProbeSummary>& probes, Duration api_excused = Duration::zero());

namespace guarantee {
extern const GuaranteeType downtime_within_limit;
}

}  // namespace skidpad::check
