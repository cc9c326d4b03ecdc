#include "harness/check/probes.hpp"

#include <algorithm>
#include <set>

#include "harness/check/api_server_start.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Operation;

/// Nearest rank: the least latency that at least so many percent do not exceed.
Duration percentile(const std::vector<Duration>& sorted, std::size_t percent) {
  if (sorted.empty()) return Duration::zero();
  const std::size_t rank = (sorted.size() * percent + 99) / 100;
  return sorted[std::max<std::size_t>(rank, 1) - 1];
}

ProbeSummary summarise(std::string probe, std::vector<const Operation*> calls, const std::vector<Disturbance>& skipped) {
  const auto was_called_before = [](const Operation* a, const Operation* b) { return a->call < b->call; };
  if (!std::is_sorted(calls.begin(), calls.end(), was_called_before)) std::stable_sort(calls.begin(), calls.end(), was_called_before);  // most are
  ProbeSummary summary;
  summary.probe = std::move(probe);
  summary.asks_api = calls.front()->target.starts_with("Namespace/");
  std::vector<Duration> latencies;
  Duration last_call = calls.front()->call;
  Duration record_end{};
  for (const Operation* operation : calls) {
    record_end = std::max(record_end, operation->returned.value_or(operation->call));
    if (const Duration silence = longest_calm(skipped, last_call, operation->call); silence > summary.silence_longest) {
      summary.silence_longest = silence;
      summary.silence_begin = last_call;
    }
    last_call = operation->call;
    ++summary.sent;
    if (operation->outcome == history::Outcome::ok) {
      ++summary.answered;
      if (!overlaps(skipped, operation->call, *operation->returned)) latencies.push_back(*operation->returned - operation->call);
      if (!summary.gaps.empty() && !summary.gaps.back().ended) {
        summary.gaps.back().end = *operation->returned;
        summary.gaps.back().ended = true;
      }
      continue;
    }
    if (summary.gaps.empty() || summary.gaps.back().ended) {
      Gap gap;
      // Several clients: a failed probe may have been called before the last gap ended.
      gap.begin = summary.gaps.empty() ? operation->call : std::max(operation->call, summary.gaps.back().end);
      gap.first_error = operation->error;
      summary.gaps.push_back(std::move(gap));
    }
    ++summary.gaps.back().probes_failed;
  }
  if (!summary.gaps.empty() && !summary.gaps.back().ended) summary.gaps.back().end = std::max(record_end, summary.gaps.back().begin);
  for (const Gap& gap : summary.gaps) {
    summary.downtime += gap.end - gap.begin;
    summary.gap_longest = std::max(summary.gap_longest, gap.end - gap.begin);
  }
  std::sort(latencies.begin(), latencies.end());
  summary.latency_p50 = percentile(latencies, 50);
  summary.latency_p99 = percentile(latencies, 99);
  summary.latency_max = latencies.empty() ? Duration::zero() : latencies.back();
  return summary;
}

}  // namespace

std::vector<ProbeSummary> summarise_probes(std::span<const Operation> operations, const std::vector<Disturbance>& skipped) {
  std::map<std::string, std::vector<const Operation*>> by_probe;
  for (const Operation& operation : operations)
    if (operation.operation == "probe") by_probe[operation.workload].push_back(&operation);
  std::vector<ProbeSummary> summaries;
  for (auto& [probe, calls] : by_probe) summaries.push_back(summarise(probe, std::move(calls), skipped));
  return summaries;
}

ConductResult check_downtime(const history::RunRecord& record, const std::vector<ProbeSummary>& probes, Duration api_excused) {
  const history::Expectations& expectations = record.header.expectations;
  const auto limit_of = [](const std::map<std::string, Duration>& limits, const std::string& probe) -> std::optional<Duration> {
    const auto found = limits.find(probe);
    return found == limits.end() ? std::nullopt : std::optional<Duration>(found->second);
  };
  std::set<std::string> limited;
  for (const auto& [probe, limit] : expectations.downtime_max) limited.insert(probe);
  for (const auto& [probe, limit] : expectations.gap_max) limited.insert(probe);
  if (limited.empty()) return {Verdict::not_applicable, "no downtime limit asked for"};
  std::vector<std::string> evidence, exceeded, unseen;
  for (const std::string& wanted : limited) {
    const auto found = std::find_if(probes.begin(), probes.end(), [&wanted](const ProbeSummary& summary) { return summary.probe == wanted; });
    if (found == probes.end() || found->answered == 0) {
      // Never answered at all: the whole run was downtime, if it was asked.
      if (found != probes.end()) exceeded.push_back(wanted + " never answered");
      else unseen.push_back(wanted + " was never sent");
      continue;
    }
    const ProbeSummary& probe = *found;
    const std::string downtime = describe(probe.downtime) + " down in " + counted(probe.gaps.size(), "gap") + ", longest " + describe(probe.gap_longest);
    evidence.push_back(wanted + ": " + std::to_string(probe.answered) + " of " + std::to_string(probe.sent) + " answered, " + downtime);
    for (const Gap& gap : probe.gaps)
      evidence.push_back(wanted + ": gap " + describe(gap.begin) + " to " + describe(gap.end) + (gap.ended ? "" : " (still down)") + ", " + counted(gap.probes_failed, "probe") + " failed" +
                         (gap.first_error.empty() ? "" : ": " + gap.first_error));
    const Duration excused = probe.asks_api ? api_excused : Duration::zero();
    if (const auto limit = limit_of(expectations.downtime_max, wanted); limit && probe.downtime > *limit + excused)
      exceeded.push_back(wanted + " down " + describe(probe.downtime) + ", allowed " + describe(*limit + excused));
    if (const auto limit = limit_of(expectations.gap_max, wanted); limit && probe.gap_longest > *limit + excused)
      exceeded.push_back(wanted + " gap of " + describe(probe.gap_longest) + ", allowed " + describe(*limit + excused));
    if (const auto interval = limit_of(expectations.probe_interval, wanted); interval && probe.silence_longest > 10 * *interval)
      unseen.push_back(wanted + " was not sent for " + describe(probe.silence_longest) + " from " + describe(probe.silence_begin));
  }
  if (!exceeded.empty()) return {Verdict::fail, listed(exceeded), std::move(evidence)};
  if (!unseen.empty()) return {Verdict::unknown, listed(unseen), std::move(evidence)};
  std::string reason;
  for (const ProbeSummary& probe : probes)
    if (limited.contains(probe.probe)) reason += (reason.empty() ? "" : "; ") + probe.probe + " down " + describe(probe.downtime);
  return {Verdict::pass, std::move(reason), std::move(evidence)};
}

const GuaranteeType guarantee::downtime_within_limit{
    .name = "downtime_within_limit",
    .claim = "Users of the workload were served, but for the downtime the scenario allows",
    .judge = [](const JudgedRun& run) { return check_downtime(run.record, run.probes, api_absence_excused(run.record, run.recovery)); }};

}  // namespace skidpad::check
