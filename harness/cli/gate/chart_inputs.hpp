/// @file chart_inputs.hpp
/// How gate, verify, init and run interpret --chart and --repo. Bad input is one UsageError.
#pragma once

#include "harness/cli/gate/gate_inputs.hpp"
#include "harness/scenario/charts/chart_package.hpp"

namespace skidpad::cli {

/// The folder below the results where the gate saves the policy and scenarios that it drafts.
inline constexpr char default_policy_folder[] = "default-policy";

struct ChartInputs {
  std::string chart, repository;
  std::vector<std::string> images;
};

/// The chart as the gate and the runs identify it: by the digest of its files, so that it can be repacked.
gate::Template files_of_package(const scenario::ChartPackage& package, const std::string& chart);
/// Refuses a path that would become part of the chart.
void require_outside_chart(const std::string& flag, const std::string& path, const std::string& chart);
/// The folder with the published versions: --repo itself, or `folder`/published with what helm has pulled from that URL. Empty without
/// --repo.
std::filesystem::path published_folder(const ChartInputs& inputs, const scenario::ChartIdentity& chart,
                                       const std::filesystem::path& folder);
gate::PolicyScope scope_for_chart(const Installation& installation, gate::Policy policy, const gate::Template& files);

enum class ExistingFiles {
  refused,
  replaced
};
/// @return the path of the policy
std::string save_chart_trials(const ChartInputs& inputs, const scenario::ChartPackage& package, const std::filesystem::path& folder,
                              ExistingFiles existing);

/// `skidpad init --chart`
int init_chart(const ChartInputs& inputs, const std::string& folder);

/// Refuses a scenario that neither installs these files nor upgrades to them.
void require_chart_in(const scenario::Scenario& scenario, const gate::Template& files);

}  // namespace skidpad::cli
