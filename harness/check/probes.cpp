#include "harness/check/probes.hpp"

#include "harness/check/describe.hpp"

namespace skidpad::check {
namespace {

using history::Operation;

/// Nearest rank: the least latency that at least so many percent do not exceed.
Duration percentile(const std::vector<Duration>& sorted, std::size_t percent) {
  if (sorted.empty()) return Duration::zero();
  const std::size_t rank = (sorted.size() * percent + 99) / 100;
  return sorted[std::max<std::size_t>(rank, 1) - 1];
}

bool is_users_target(std::string_view target) {
  return std::ranges::any_of(std::array{"http ", "tcp ", "dns ", "command ", "promql ", "metrics "}, [target](const char* kind) { return target.starts_with(kind); });
}

std::vector<Duration> latencies_before_faults(const Observed& run, const std::vector<const Operation*>& calls) {
  const Duration faults = run.phase("faults").value_or(run.end);
  std::vector<Duration> latencies;
  for (const Operation* call : calls) {
    if (call->outcome == history::Outcome::ok && call->returned && *call->returned <= faults) latencies.push_back(*call->returned - call->call);
  }
  return latencies;
}

ProbeSummary summarise(const Observed& run, const std::string& probe, std::vector<const Operation*> calls) {
  if (!std::ranges::is_sorted(calls, {}, &Operation::call)) std::ranges::stable_sort(calls, {}, &Operation::call);  // most are
  const bool is_users = is_users_target(calls.front()->target);
  ProbeSummary summary{.probe = probe, .asks_api = is_api_target(calls.front()->target), .is_users = is_users, .sent = calls.size(), .probed = {calls.front()->call, calls.front()->call}};
  const Duration slow = slow_answer(run.expected, probe) + (is_users ? usual_latency(latencies_before_faults(run, calls)) : Duration::zero());
  std::vector<Gap>& gaps = summary.gaps;
  std::vector<Duration> latencies;
  Duration failed_until{};
  for (const Operation* operation : calls) {
    const Interval time{operation->call, operation->returned.value_or(operation->call)};
    const bool is_answered = operation->outcome == history::Outcome::ok, is_down = !gaps.empty() && !gaps.back().ended;
    const Interval pause{summary.probed.end, time.begin};
    if (!is_down && pause.length() > summary.silence_longest && !touches_any(run.leaps(), pause)) summary.silence_longest = pause.length(), summary.silence_begin = pause.begin;
    summary.probed.end = std::max(summary.probed.end, time.end);
    const bool is_timed = is_answered && !touches_any(run.leaps(), time);
    if (is_timed) latencies.push_back(time.length());
    // With several clients, a probe may have been called before the last gap ended.
    const Duration begin = gaps.empty() ? time.begin : std::max(time.begin, gaps.back().end);
    if (!is_down && !is_answered) gaps.push_back({.begin = begin, .first_error = operation->error});
    if (!is_down && is_timed && time.length() > slow && begin < time.end) gaps.push_back({.begin = begin, .first_error = "answered after " + describe(time.length())});
    if (!is_answered) failed_until = std::max(failed_until, time.end);
    summary.answered += is_answered;
    if (!is_answered) ++gaps.back().probes_failed, gaps.back().last_error = operation->error;
    else if (!gaps.empty() && !gaps.back().ended) gaps.back().end = std::max({time.end, gaps.back().begin, failed_until}), gaps.back().ended = true;
  }
  if (!gaps.empty() && !gaps.back().ended) gaps.back().end = std::max(summary.probed.end, gaps.back().begin);
  summary.downtime = total_of(summary.gap_times());
  summary.gap_longest = longest_of(summary.gap_times());
  std::ranges::sort(latencies);
  summary.latency_p50 = percentile(latencies, 50);
  summary.latency_p99 = percentile(latencies, 99);
  summary.latency_max = latencies.empty() ? Duration::zero() : latencies.back();
  return summary;
}

}  // namespace

std::vector<Interval> ProbeSummary::gap_times() const {
  std::vector<Interval> times;
  for (const Gap& gap : gaps) times.push_back({gap.begin, gap.end});
  return times;
}

std::string ProbeSummary::main_cause() const {
  std::map<std::string, std::pair<Duration, std::string>> causes;  ///< slow answers are one
  std::pair<Duration, std::string> most;
  for (const Gap& gap : gaps) {
    auto& cause = causes[gap.probes_failed == 0 ? "" : gap.last_error];
    cause = {cause.first + gap.end - gap.begin, gap.probes_failed == 0 ? gap.first_error : gap.last_error};
    most = std::max(most, cause);
  }
  return most.second;
}

Duration usual_latency(std::vector<Duration> latencies) {
  std::ranges::sort(latencies);
  return std::min(percentile(latencies, 100), 2 * percentile(latencies, 50));
}

bool is_api_target(std::string_view target) { return !is_users_target(target) && !target.starts_with("Service/"); }

Duration slow_answer(const history::Expectations& expected, const std::string& probe) {
  Duration slow = std::chrono::seconds(1);
  for (const auto* const limits : {&expected.downtime_max, &expected.gap_max}) {
    if (const auto limit = limits->find(probe); limit != limits->end()) slow = std::min(slow, limit->second);
  }
  return std::max<Duration>(slow, std::chrono::milliseconds(250));
}

std::vector<ProbeSummary> summarise_probes(const Observed& run) {
  std::map<std::string, std::vector<const Operation*>> by_probe;
  for (const Operation& operation : run.operations)
    if (operation.operation == "probe") by_probe[operation.workload].push_back(&operation);
  std::vector<ProbeSummary> summaries;
  for (auto& [probe, calls] : by_probe) summaries.push_back(summarise(run, probe, std::move(calls)));
  return summaries;
}

}  // namespace skidpad::check
