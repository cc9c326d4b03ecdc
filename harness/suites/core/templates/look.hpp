/// @file look.hpp
/// Compares a cluster with a Blueprint. Components are seen in the machines' process tables; pods and health checks in the API.
#pragma once

#include "harness/catalog/blueprint.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/core/templates/events.hpp"

namespace skidpad::suites::templates {

/// Observes the cluster once, and records nothing. @param not_made  why the cluster did not come up; then the API is not asked
runtime::Task<TemplateLook> see_template(scenario::RunContext& run, const skidpad::catalog::Blueprint& blueprint,
                                         std::string not_made = "");

/// Waits until the cluster matches or its time is up, and records the last observation for `template_runs`.
/// @return whether it matches
runtime::Task<bool> look_at_template(scenario::RunContext& run, const skidpad::catalog::Blueprint& blueprint);

}  // namespace skidpad::suites::templates
