// How much is written to the API. The store is never idle if a controller reacts to its own writes, or rewrites what is already there.
#include "harness/check/conduct/collector_fight.hpp"
#include "harness/history/object_states.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/own_conduct.hpp"

namespace skidpad::suites::core {
namespace {

/// Twice the rate of the heartbeats of nodes and leaders.
double writes_per_second_max(const Observed& run) {
  std::set<std::string_view> nodes;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = event.node()) nodes.insert(node->subject);
  }
  const auto rate = [](Duration period) { return period > Duration::zero() ? 1 / runtime::seconds(period) : 0; };
  constexpr double leaders = 10;
  return 2 * (double(nodes.size()) * (rate(run.timers.node_lease_renew_interval) + rate(run.timers.node_status_update_frequency)) +
              leaders * rate(run.timers.leader_retry_period));
}

constexpr std::size_t samples_min = 6;

double quietest_quarter(std::vector<double> shares) {
  std::ranges::sort(shares);
  return shares[shares.size() / 4];
}

std::size_t busy_samples_at_end(const std::vector<double>& shares) {
  return std::size_t(std::ranges::find_if(shares.rbegin(), shares.rend(), [](double share) { return share <= 1; }) - shares.rbegin());
}

/// Whether the API is idle, ignoring the samples that contain these moments. @param times  when each sample begins
bool rests_without(const std::vector<Duration>& moments, std::vector<double> shares, const std::vector<Duration>& times) {
  for (const Duration time : moments) {
    if (const auto next = std::ranges::upper_bound(times, time); next != times.begin()) shares[std::size_t(next - times.begin()) - 1] = 0;
  }
  return quietest_quarter(shares) <= 1 && busy_samples_at_end(shares) < samples_min;
}

/// In a trial: for each step that came to rest, its start time, and the start times of the samples up to its last change.
std::vector<Duration> moments_of_steps(const Observed& run, const std::vector<Duration>& times) {
  std::vector<Duration> moments;
  if (!is_trial(run)) return moments;
  const auto rests = run.all<history::Rested>();
  for (const auto* const step : run.all<history::StepBegan>()) {
    const auto rest = std::ranges::find(rests, step->step, &history::Rested::step);
    if (rest == rests.end() || !(*rest)->reached) continue;
    moments.push_back(step->time);
    std::ranges::copy_if(times, std::back_inserter(moments),
                         [&](Duration time) { return step->time < time && time <= (*rest)->time - (*rest)->quiet; });
  }
  return moments;
}

/// The last of these moments whose sample has too many writes.
Duration last_busy(const std::vector<Duration>& moments, const std::vector<double>& shares, const std::vector<Duration>& times) {
  Duration last{};
  for (const Duration time : moments) {
    if (const auto next = std::ranges::upper_bound(times, time);
        next != times.begin() && shares[std::size_t(next - times.begin()) - 1] > 1) {
      last = std::max(last, time);
    }
  }
  return last;
}

Findings judge_api_writes(const Observed& run) {
  Findings found;
  constexpr double writes_free = 20;    // between two samples
  std::multimap<Duration, double> own;  ///< revisions written by the run's own traffic; those of another store are ignored as out of range
  for (const history::Operation& operation : run.operations) {
    if (operation.revision && operation.returned && operation.operation != "get") {
      own.emplace(*operation.returned, double(*operation.revision));
    }
  }
  const double per_second = writes_per_second_max(run);
  std::vector<double> shares;  ///< each sample's writes, as a share of the limit
  std::vector<Duration> times;
  const history::MetricSample* last = nullptr;
  for (const history::MetricSample& sample : run.metrics) {
    const history::MetricSample* const before = sample.metric == api_revision_metric ? std::exchange(last, &sample) : nullptr;
    // The revision decreases if the store was replaced.
    if (before == nullptr || sample.value < before->value || sample.time <= before->time) continue;
    const auto written = std::count_if(own.lower_bound(before->time), own.upper_bound(sample.time),
                                       [&](const auto& write) { return write.second > before->value && write.second <= sample.value; });
    times.push_back(before->time);
    shares.push_back((sample.value - before->value - double(written)) /
                     (per_second * runtime::seconds(sample.time - before->time) + writes_free));
  }
  if (shares.size() < samples_min) return found.nothing_to_judge("the API's revision was not sampled often enough");
  // The quietest quarter misses a controller that began to write only with the recovery.
  const bool never_stopped = busy_samples_at_end(shares) >= samples_min;
  const Duration since = times[times.size() - std::max<std::size_t>(1, busy_samples_at_end(shares))];
  const double quiet = quietest_quarter(shares), allowed = per_second * runtime::seconds(run.timers.healer_poll_interval) + writes_free;
  std::string count = std::to_string(std::int64_t(std::max(0.0, quiet * allowed))) + " writes in " +
                      describe(run.timers.healer_poll_interval) + " in the quietest quarter of the run, at most " +
                      std::to_string(std::int64_t(allowed)) + " allowed";
  const std::vector<Duration> creations = check::creations_for_gone_owners(run);
  const std::vector<Duration> steps = moments_of_steps(run, times);
  if ((quiet > 1 || never_stopped) && rests_without(creations, shares, times)) {
    const std::string evidence =
        "the API never rested, because " + counted(creations.size(), "object") + " had an owner that was already gone";
    for (const Duration time : std::set{creations.front(), creations.back()}) found.at({"collected", "api"}, time, evidence);
  } else if ((quiet > 1 || never_stopped) && rests_without(steps, shares, times)) {
    if (shares.back() > 1) return found.cannot_tell("the API was still busy when the trial ended");
    found.at({"several_steps", "api"}, last_busy(steps, shares, times),
             "the API never rested, because each step began soon after the one before");
  } else if (quiet > 1) {
    found.within({"never_rests", "api"}, {Duration::zero(), run.end}, count);
  } else if (never_stopped) {
    found.within({"never_rests", "api"}, {since, run.end},
                 "from " + describe(since) + " to the end, more than " + std::to_string(std::int64_t(allowed)) + " writes in every " +
                     describe(run.timers.healer_poll_interval));
  }
  return found.held(std::move(count));
}

}  // namespace

const GuaranteeType guarantee::api_writes_bounded{
    .name = "api_writes_bounded",
    .claim = "Nothing kept writing to the API while the cluster was idle",
    .when = "the API's revision was sampled",
    .details = "Reads `skidpad_api_revision`, minus the run's own traffic, in the quietest quarter of the samples and at the end.",
    .judge = judge_api_writes};

}  // namespace skidpad::suites::core
