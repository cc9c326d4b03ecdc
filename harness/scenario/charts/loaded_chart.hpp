/// @file loaded_chart.hpp
/// One version of a chart with its values, as it is rendered without a cluster when a scenario is loaded.
#pragma once

#include <set>

#include "harness/scenario/charts/chart_package.hpp"
#include "harness/scenario/install/install_entry.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

struct Scenario;
struct UserFiles;

struct LoadedChart {
  HelmChart chart;  ///< with its release and namespace
  ChartIdentity identity;
  std::vector<Manifest> manifests;    ///< with every hook
  std::set<std::string> generated{};  ///< by value_name(): the values that differ between two renderings; only with an upgrade
};

/// Part of a name in a run's digests: it stands between the field of an entry and the title of the chart.
inline constexpr std::string_view published_digest_infix = ".helm.published ";

/// The chart that an entry installs first. Throws UsageError.
HelmChart first_chart_of(const Scenario& scenario, std::size_t entry, UserFiles& files);
/// Adds the chart of each `helm_upgrade` to `files.charts`, which already has the charts of the entries. Throws UsageError.
void load_upgrades(const Scenario& scenario, UserFiles& files);

}  // namespace skidpad::scenario
