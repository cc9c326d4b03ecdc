#include "harness/check/failed_looks.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

constexpr double failed_looks_max = 3;
constexpr int failed_looks_beats = 20;

/// Also where no fault is to blame: an upgrade takes the only API server away for a moment.
std::vector<Disturbance> times_without_api(const history::RunRecord& record) {
  std::vector<Disturbance> times;
  for (const history::Event& event : record.events) {
    if (event.kind != history::event_kind::level || event.subject != "api") continue;
    const bool is_away = runtime::integer_at(event.fields, {"healthy"}) == 0, was_away = !times.empty() && times.back().end == Duration::max();
    if (is_away && !was_away) times.push_back({event.time, Duration::max()});
    if (!is_away && was_away) times.back().end = event.time;
  }
  return times;
}

}  // namespace

ConductResult check_looks_succeed(const history::RunRecord& record) {
  std::map<std::string, std::map<Duration, double>> failures;  ///< by instance and time, all that it counted so far
  for (const history::MetricSample& sample : record.metrics) {
    if (!sample.metric.starts_with("controller_") || !sample.metric.ends_with("reconcile_total")) continue;
    const auto result = sample.labels.find("result");
    failures[sample.target + " (" + sample.metric + ")"][sample.time] += result != sample.labels.end() && result->second == "error" ? sample.value : 0;
  }
  const std::vector<Disturbance> hindered = both(both(hindrances(record), spoiled_packets(record)), times_without_api(record));
  const std::vector<Disturbance> writes_of_others = overtaken_looks(record);
  const Duration span = failed_looks_beats * record.header.timers.healer_poll_interval;
  ConductResult result;
  for (const auto& [instance, by_time] : failures) {
    std::vector<std::pair<Duration, double>> lately;
    std::vector<Disturbance> overtaken = writes_of_others;  ///< each excuses one
    double count = 0;
    for (auto now = by_time.begin(), before = now; now != by_time.end(); before = now++) {
      double more = now->second - before->second;  // less where it began anew
      if (more > 0) more -= static_cast<double>(std::erase_if(overtaken, [&](const Disturbance& write) { return before->first - time_to_look(record) <= write.begin && write.begin <= now->first; }));
      if (more <= 0 || overlaps(hindered, before->first - time_to_look(record), now->first)) continue;
      lately.emplace_back(now->first, more);
      count += more;
      while (now->first - lately.front().first > span) {
        count -= lately.front().second;
        lately.erase(lately.begin());
      }
      if (count <= failed_looks_max) continue;
      result.evidence.push_back("at " + describe(now->first) + ": " + std::to_string(std::int64_t(count)) + " looks of " + instance + " had failed within " + describe(span));
      break;
    }
  }
  if (failures.empty()) return {Verdict::not_applicable, "no controller's looks were counted"};
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? "looks failed seldom, or for a reason" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::looks_succeed{
    .name = "looks_succeed",
    .claim = "No controller failed again and again while all that it needs was there",
    .judge = of_record<check_looks_succeed>};

}  // namespace skidpad::check
