/// @file gauges.hpp
/// What a controller's gauges should have shown, beside what its leading instance showed.
#pragma once

#include <map>
#include <set>
#include <span>

#include "harness/history/record.hpp"

namespace skidpad::check {

using runtime::Duration;

/// What a gauge should show, from its time on.
struct Truth {
  Duration time{};
  double value = 0;
};
using Truths = std::vector<Truth>;

/// Every value that was true at some moment from `begin` to `end`. Empty if nobody looked before.
std::set<double> true_between(const Truths& truths, Duration begin, Duration end);

/// Since when an instance had been leading, by its name and the time of the scrape.
/// @param controller  as metrics call it, with underscores.
std::map<std::pair<std::string, Duration>, Duration> leading_since(std::span<const history::MetricSample> metrics, const std::string& controller);

}  // namespace skidpad::check
