/// @file trend.hpp
/// The reports of many nights, for people and tools: terminal, JSON, one page, OpenMetrics.
/// Promise: pure text from data. The page is one file that loads nothing, and every recorded text in it is escaped.
#pragma once

#include <functional>
#include <string>

#include "harness/trend/trend.hpp"

namespace skidpad::reports {

/// One row for each series, and below it what moved and what fails. Ends with a newline.
std::string trend_text(const trend::Trend& trend);
/// docs/reference/formats.md has its fields.
std::string trend_json(const trend::Trend& trend);
/// @param link  maps a run's directory to its page; "" for none
std::string trend_html(const trend::Trend& trend, const std::function<std::string(const std::string& directory)>& link);

/// "recovery 3.4 s to 5.1 s (+50 %)"
std::string move_text(const trend::Move& move);

/// The metric names of trend_metrics(), for code that needs them elsewhere.
struct MetricFamily {
  std::string_view name;
  std::string_view help;
};
extern const std::vector<MetricFamily> trend_metric_families;
/// The newest night and what moved, as OpenMetrics text, which is also Prometheus' own format. Without the last line, "# EOF".
std::string trend_metrics(const trend::Trend& trend);

}  // namespace skidpad::reports
