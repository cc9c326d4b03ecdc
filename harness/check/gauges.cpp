#include "harness/check/gauges.hpp"

namespace skidpad::check {

std::set<double> true_between(const Truths& truths, Duration begin, Duration end) {
  std::set<double> values;
  for (std::size_t i = 0; i < truths.size() && truths[i].time <= end; ++i) {
    const bool over = i + 1 < truths.size() && truths[i + 1].time <= begin;
    if (!over) values.insert(truths[i].value);
  }
  if (!truths.empty() && truths.front().time > begin) values.clear();
  return values;
}

std::map<std::pair<std::string, Duration>, Duration> leading_since(std::span<const history::MetricSample> metrics, const std::string& controller) {
  const std::string metric = "controller_" + controller + "_is_leader";
  std::map<std::pair<std::string, Duration>, Duration> leading;
  std::map<std::string, Duration> since;
  for (const history::MetricSample& sample : metrics) {
    if (sample.metric != metric) continue;
    if (sample.value < 1) since.erase(sample.target);
    else leading[{sample.target, sample.time}] = since.try_emplace(sample.target, sample.time).first->second;
  }
  return leading;
}

}  // namespace skidpad::check
