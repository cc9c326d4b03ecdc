/// @file probes.hpp
/// What a user of the workload noticed: gaps, downtime, latency, from recorded probes.
/// A gap is time in which a user waited: from the call of a probe that failed or was slow to the return of the next good one.
#pragma once

#include "harness/check/observed.hpp"

namespace skidpad::check {

struct Gap {
  Duration begin{};
  Duration end{};
  std::size_t probes_failed = 0;
  bool ended = false;            ///< false: still down when the record ends
  std::string first_error;
  std::string last_error{};
};

struct ProbeSummary {
  std::string probe;
  bool asks_api = false;         ///< an API server, not the workload
  bool is_users = false;         ///< neither of the two: skidpad does not know what it depends on, nor how long it may take
  std::size_t sent = 0;
  std::size_t answered = 0;
  std::vector<Gap> gaps;
  Duration downtime{};           ///< the sum of the gaps
  Duration gap_longest{};
  Interval probed;               ///< from its first call to its last return
  Duration silence_longest{};    ///< in which no probe was under way, outside the gaps: an outage so long may have gone unseen
  Duration silence_begin{};
  Duration latency_p50{};        ///< of answered probes; zero when there are none
  Duration latency_p99{};
  Duration latency_max{};

  std::vector<Interval> gap_times() const;
  /// The error, or the slow answer, that stands for most of the downtime.
  std::string main_cause() const;
};

/// Of a probe's operation.
bool is_api_target(std::string_view target);

/// An answer that takes longer counts as downtime: one second, or the probe's limit if that is less, but never less than 250 ms.
Duration slow_answer(const history::Expectations& expected, const std::string& probe);

/// From the successes before the faults: the slowest, but at most twice the median, so that a cold start does not count.
Duration usual_latency(std::vector<Duration> latencies);

/// Each probe's summary, by name. Only operations named "probe" count; a probe may have several clients.
std::vector<ProbeSummary> summarise_probes(const Observed& run);

}  // namespace skidpad::check
