#include "harness/check/rest.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::MetricSample;
using runtime::Duration;

constexpr double looks_per_beat_max = 20;  ///< with much to do it is about ten
constexpr double quiet_looks_max = 4;      ///< with nothing to do it is one, for each cluster
constexpr std::size_t intervals_min = 4;

/// Whether nothing happened for a beat before and during an interval, so that there was nothing to do.
class QuietTimes {
 public:
  explicit QuietTimes(const history::RunRecord& record) : beat_(record.header.timers.healer_poll_interval) {
    Duration wanting_since{};  // until a status says that all is as it should be, nobody knows whether there is something to do
    for (const history::Event& event : record.events) {
      events_.push_back(event.time);
      if (event.kind != etcd_status_event) continue;
      // An operator whose cluster is not yet as it should be has reason to look.
      const std::string wanted = runtime::text_at(event.fields, {"wanted_version"});
      const bool outdated = !wanted.empty() && wanted != runtime::text_at(event.fields, {"version"});
      const bool wanting = outdated || !runtime::bool_at(event.fields, {"available"}) || runtime::bool_at(event.fields, {"progressing"});
      if (wanting) wanting_since = std::min(wanting_since, event.time);
      else if (const Duration since = std::exchange(wanting_since, Duration::max()); since != Duration::max()) busy_.push_back({since, event.time});
    }
    if (wanting_since != Duration::max()) busy_.push_back({wanting_since, Duration::max()});
    for (const history::FaultInterval& fault : history::fault_intervals(record.events)) busy_.push_back({fault.injected, fault.healed.value_or(fault.injected)});
  }
  bool contain(Duration begin, Duration end) const {
    begin -= beat_;
    const auto next = std::lower_bound(events_.begin(), events_.end(), begin);
    return (next == events_.end() || *next > end) && std::none_of(busy_.begin(), busy_.end(), [&](const Disturbance& one) { return one.begin < end && one.end > begin; });
  }

 private:
  Duration beat_;
  std::vector<Duration> events_;
  std::vector<Disturbance> busy_;
};

}  // namespace

ConductResult check_controllers_rest(const history::RunRecord& record) {
  using Instance = std::pair<std::string, std::string>;  ///< controller, by its metric, and target
  std::map<Instance, std::map<Duration, double>> counts;
  for (const MetricSample& sample : record.metrics) {
    if (sample.metric.starts_with("controller_") && sample.metric.ends_with("reconcile_total")) counts[{sample.metric, sample.target}][sample.time] += sample.value;
  }
  const double beat = runtime::seconds(record.header.timers.healer_poll_interval);
  const QuietTimes quiet_times(record);
  ConductResult result;
  result.verdict = Verdict::not_applicable;
  result.reason = "no controller's looks were counted";
  double calmest = 0;
  for (const auto& [instance, by_time] : counts) {
    std::vector<double> per_beat, quiet;
    for (auto now = by_time.begin(), before = now; now != by_time.end(); before = now++) {
      if (now->second <= before->second) continue;
      per_beat.push_back((now->second - before->second) * beat / runtime::seconds(now->first - before->first));
      if (quiet_times.contain(before->first, now->first)) quiet.push_back(per_beat.back());
    }
    if (per_beat.size() < intervals_min) continue;
    std::sort(per_beat.begin(), per_beat.end());
    const double calm = per_beat[per_beat.size() / 4];
    calmest = std::max(calmest, calm);
    if (result.verdict == Verdict::not_applicable) result.verdict = Verdict::pass;
    std::sort(quiet.begin(), quiet.end());
    const double without_need = quiet.size() < intervals_min ? 0 : quiet[quiet.size() / 2];
    const bool spins = calm > looks_per_beat_max;
    if (!spins && without_need <= quiet_looks_max) continue;
    result.verdict = Verdict::fail;
    result.evidence.push_back(instance.second + " counted " + std::to_string(std::int64_t(spins ? calm : without_need)) + " looks in " + describe(record.header.timers.healer_poll_interval) +
                              (spins ? " even when it was calm (" : " when nothing had happened (") + instance.first + ")");
  }
  if (result.verdict == Verdict::pass) result.reason = "at most " + counted(static_cast<std::size_t>(calmest), "look") + " in " + describe(record.header.timers.healer_poll_interval) + " when it was calm";
  if (result.verdict == Verdict::fail) result.reason = result.evidence.front();
  return result;
}

const GuaranteeType guarantee::controllers_rest{
    .name = "controllers_rest",
    .claim = "No controller spun: with nothing to do it looked as seldom as its timers say",
    .judge = of_record<check_controllers_rest>};

}  // namespace skidpad::check
