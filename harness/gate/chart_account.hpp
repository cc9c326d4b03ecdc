/// @file chart_account.hpp
/// What the runs of a chart amount to: one table of workloads and trials, warnings, and what was not tested. Pure.
#pragma once

#include "harness/gate/decision.hpp"

namespace skidpad::gate {

/// The column of a scenario, by its faults: "drain", "upgrade" and so on.
std::string trial_of(const scenario::Scenario& scenario);

/// As a signed verdict holds it: trials, rows, warnings, untested and upgradesFrom. A warning names a workload that lacks redundancy.
Json account_of_chart(const PolicyScope& scope, const Decision& decision);

/// The table and the lines below it, from any JSON.
std::vector<std::string> lines_of_account(const Json& account);

}  // namespace skidpad::gate
