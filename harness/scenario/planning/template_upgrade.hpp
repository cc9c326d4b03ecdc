/// @file template_upgrade.hpp
/// Plans a run whose cluster is made from one version of a template, and is offered another. Pure.
/// The versions are those of RunOptions, or else the compose files in the scenario's `controllers.catalog`.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// Settings of the controller `catalog`.
inline constexpr char from_template_setting[] = "from_template", to_template_setting[] = "to_template";

/// RunOptions::blueprint is the version that the cluster starts with.
struct TemplateUpgrade {
  catalog::TemplateVersion version;
  catalog::Answers answers;
  std::map<std::string, std::string> files;  ///< of the version, for the catalog that the run serves; planning needs none
  catalog::Blueprint blueprint;              ///< set by the plan
};

/// Whether the scenario is one for two versions.
bool upgrades_template(const Scenario& scenario);
/// Why that version is never offered to a cluster, whatever manages it; "" if it may be.
std::string why_never_offered(const catalog::Blueprint& from, const catalog::TemplateVersion& to);

/// Before fit_to_template(). Throws UsageError for a version that cannot be rendered.
/// @return why the run is not applicable; "" if it is
std::string choose_template_versions(RunPlan& plan);
/// The first version, and the services of the next if there is one: the timers of a run must fit the flags of both.
catalog::Blueprint with_next_services(const RunPlan& plan);
/// Call this once the plan has its cluster and its header.
void plan_template_upgrade(RunPlan& plan);

}  // namespace skidpad::scenario
