// How often controllers reconcile, and how often that fails, by their own counters controller_*reconcile_total.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// An instance's total count at each scrape.
using Counts = std::map<Duration, double>;

/// A readable name, and the metrics job, by which waivers name a controller.
using Reconciler = std::pair<std::string, std::string>;

/// @param result  "" for all
std::map<Reconciler, Counts> reconciles(const Observed& run, std::string_view result) {
  std::map<Reconciler, Counts> counts;
  for (const history::MetricSample& sample : run.metrics) {
    if (!sample.metric.ends_with("reconcile_total") || !sample.metric.starts_with("controller_")) continue;
    const auto label = sample.labels.find("result"), job = sample.labels.find("job");
    const Reconciler reconciler{sample.target + " (" + sample.metric + ")", job == sample.labels.end() ? "" : job->second};
    counts[reconciler][sample.time] += result.empty() || (label != sample.labels.end() && label->second == result) ? sample.value : 0;
  }
  return counts;
}

/// When the steady state held, and the run had recorded nothing for a poll interval.
std::vector<Interval> idle_times(const Observed& run) {
  std::vector<Interval> idle;
  bool is_steady = false;
  Duration last{};
  const auto pass = [&](Duration now) {
    if (is_steady && now > last + run.timers.healer_poll_interval) idle.push_back({last + run.timers.healer_poll_interval, now});
    last = now;
  };
  for (const Seen& event : run.events) {
    const auto* const look = event.as<history::SteadyStateLook>();
    if (event.as<history::PhaseBegan>() != nullptr || (look != nullptr && look->ok == is_steady)) continue;
    pass(event.time);
    if (look != nullptr) is_steady = look->ok;
  }
  pass(run.end);
  return idle;
}

Findings judge_rest(const Observed& run) {
  Findings found;
  constexpr double busy_max = 20;  // reconciles per poll interval; a busy controller has about ten
  constexpr double idle_max = 4;   // an idle controller has one for each object
  constexpr std::size_t intervals_min = 4;
  const std::map<Reconciler, Counts> counts = reconciles(run, "");
  if (counts.empty()) return found.nothing_to_judge("no controller counted its reconciles");
  const std::vector<Interval> idle = idle_times(run);
  const std::string per_poll = " reconciles in " + describe(run.timers.healer_poll_interval);
  std::vector<Interval> seen;
  double most = 0;
  for (const auto& [reconciler, by_time] : counts) {
    const auto& [instance, job] = reconciler;
    std::vector<double> rates, idle_rates;
    std::vector<Interval> idle_scrapes, restless, racing;
    for (auto now = by_time.begin(), before = now; now != by_time.end(); before = now++) {
      const Interval time{before->first, now->first};
      if (now == before || now->second < before->second || touches_any(run.leaps(), time)) continue;
      const double rate =
          (now->second - before->second) * runtime::seconds(run.timers.healer_poll_interval) / runtime::seconds(time.length());
      if (rate > 0) rates.push_back(rate);
      if (std::ranges::none_of(idle, [time](Interval one) { return one.begin <= time.begin && time.end <= one.end; })) continue;
      idle_scrapes.push_back(time);
      if (rate > 0) idle_rates.push_back(rate);
      if (rate > idle_max) restless.push_back(time);
      if (rate > 5 * busy_max) racing.push_back(time);
    }
    std::ranges::sort(rates);
    std::ranges::sort(idle_rates);
    const Interval all{by_time.begin()->first, by_time.rbegin()->first};
    const double busy = rates.size() < intervals_min ? 0 : rates[rates.size() / 4],
                 at_rest = idle_rates.empty() ? 0 : idle_rates[idle_rates.size() / 2];
    if (busy > busy_max) {
      found.within({"spins", instance, job}, all,
                   instance + " counted " + std::to_string(std::int64_t(busy)) + per_poll + " or more through three quarters of the run");
    } else if (racing.size() >= intervals_min) {
      found.added_up({"restless", instance, job}, racing, 0s,
                     instance + " counted more than " + std::to_string(std::int64_t(5 * busy_max)) + per_poll + " for " +
                         describe(total_of(racing)) + " in which nothing happened");
    } else if (restless.size() >= intervals_min) {
      found.added_up({"restless", instance, job}, restless, total_of(idle_scrapes) / 3,
                     instance + " counted more than " + std::to_string(std::int64_t(idle_max)) + per_poll + " for " +
                         describe(total_of(restless)) + " of " + describe(total_of(idle_scrapes)) + " in which nothing happened");
    }
    if (total_of(idle_scrapes) > total_of(seen)) seen = idle_scrapes;
    most = std::max(most, at_rest);
  }
  const Duration watched = total_of(seen);
  found.seen = std::move(seen);
  if (watched < idle_time_min(run.timers)) {
    return found.nothing_to_judge("the cluster was idle for only " + describe(watched) + "; it takes " +
                                  describe(idle_time_min(run.timers)) + " to show that controllers are idle");
  }
  return found.held("about " + std::to_string(std::llround(most)) + per_poll + " during " + describe(watched) + " of idle time");
}

/// A controller whose reconciles fail again and again asks for something that it will never get.
Findings judge_failures(const Observed& run) {
  Findings found;
  constexpr double failures_max = 3;
  const Duration span = 20 * run.timers.healer_poll_interval;
  const std::map<Reconciler, Counts> counts = reconciles(run, "error");
  if (counts.empty()) return found.nothing_to_judge("no controller counted its reconciles");
  for (const auto& [reconciler, by_time] : counts) {
    const auto& [instance, job] = reconciler;
    std::vector<std::pair<Interval, double>> lately;
    double count = 0;
    for (auto now = by_time.begin(), before = now; now != by_time.end(); before = now++) {
      if (now->second <= before->second) continue;  // the counter decreases after a restart
      count += lately.emplace_back(Interval{before->first, now->first}, now->second - before->second).second;
      for (; now->first - lately.front().first.end > span; lately.erase(lately.begin())) count -= lately.front().second;
      if (count <= failures_max) continue;
      found.within({"failing", instance, job}, {lately.front().first.begin, now->first},
                   std::to_string(std::int64_t(count)) + " reconciles of " + instance + " had failed within " + describe(span));
      lately.clear();
      count = 0;
    }
  }
  return found.held("at most 3 reconciles failed within " + describe(span));
}

}  // namespace

const GuaranteeType guarantee::controllers_rest{
    .name = "controllers_rest",
    .claim = "In an idle cluster, no controller reconciled more often than its timers specify",
    .when = "controllers count their reconciles",
    .details = "Reads `controller_NAME_reconcile_total` in the quietest quarter of the scrapes, and in quiet periods.",
    .requestable = true,
    .judge = judge_rest};

const GuaranteeType guarantee::looks_succeed{.name = "looks_succeed",
                                             .claim = "No controller's reconciles failed repeatedly",
                                             .when = "controllers count their reconciles",
                                             .details = "Reads `controller_NAME_reconcile_total` with the label `result=\"error\"`.",
                                             .judge = judge_failures};

}  // namespace skidpad::suites::core
