/// @file metric_comparison.hpp
/// A comparison of metrics with a number, in the notation of PromQL: `name{label="a"} < 5`, or `sum(name) >= 1`.
/// Promise: it never holds for lack of evidence. A missing series and NaN both fail.
#pragma once

#include <functional>

#include "harness/workload/metrics_text.hpp"

namespace skidpad::workload {

/// By pod.
using MetricsOfPods = std::map<std::string, std::vector<MetricLine>>;

class MetricComparison {
 public:
  static runtime::Result<MetricComparison> parse(std::string_view text);

  /// Without an aggregation, every pod must have a matching series, and each must meet the comparison. The error says which does not.
  runtime::Result<void> check(const MetricsOfPods& metrics) const;
  bool selects(const MetricLine& series) const;

 private:
  struct LabelMatcher {
    std::string label;
    std::function<bool(const std::string&)> accepts;
  };
  double aggregate(const std::vector<double>& values) const;
  runtime::Result<void> compare(const std::string& subject, double value) const;

  std::string aggregation_;  ///< "" = none
  std::string name_;
  std::vector<LabelMatcher> matchers_;
  std::string relation_;
  double limit_ = 0;
};

}  // namespace skidpad::workload
