/// @file chart_drafts.hpp
/// The scenarios and the policy with which the gate tests a chart by default, as files that a user can edit.
/// Promise: it writes nothing, starts no cluster, and copies no value of the chart into a scenario.
#pragma once

#include "harness/scenario/charts/chart_package.hpp"

namespace skidpad::scenario {

inline constexpr char drafted_policy[] = "policy.yaml";
inline constexpr std::size_t chart_value_sets_max = 100;

struct ChartRequest {
  std::filesystem::path chart;
  std::filesystem::path published{};  ///< as for find_earlier_chart(); empty: no upgrade from another version
  std::vector<std::string> images{};  ///< PATTERN=FILE
  std::filesystem::path folder{};     ///< where the files will be saved
};

/// The contents of `ci/*-values.yaml`, the convention of chart-testing, by their paths in the chart.
std::map<std::string, std::string> value_sets_of(const std::filesystem::path& chart, const ChartPackage& package);
/// Texts by their paths below the folder. Throws UsageError, such as for a chart that does not render.
std::map<std::string, std::string> draft_chart_trials(const ChartRequest& request, const ChartPackage& package);

}  // namespace skidpad::scenario
