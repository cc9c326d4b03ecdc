/// @file bad_specs.hpp
/// Offers the API HealthChecks that it must refuse, and records its answers.
/// Promise: they are dry runs, so nothing is stored even if one is accepted.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::health_checks {

runtime::Task<void> try_bad_specs(scenario::RunContext& run);

}  // namespace skidpad::suites::health_checks
