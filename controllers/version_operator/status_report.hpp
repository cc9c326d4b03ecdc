/// @file status_report.hpp
/// Fills in the parts of the ClusterVersion's status that people read: components, progress and conditions. Adds Events for what has
/// changed.
#pragma once

#include "controllers/version_operator/decision.hpp"

namespace skidpad::controllers::version_operator {

/// Completes `decision`, whose upgrade, version, failure and step are decided.
void report(const Policy& policy, const Observation& seen, Decision& decision);

}  // namespace skidpad::controllers::version_operator
