/// @file chart_account.hpp
/// Summarizes the runs of a chart: one table of workloads and trials, warnings, and what was not tested. Pure.
#pragma once

#include "harness/gate/decision.hpp"

namespace skidpad::gate {

/// The table column for a scenario, derived from its faults: "drain", "upgrade" and so on.
std::string trial_of(const scenario::Scenario& scenario);

/// The summary as stored in a signed verdict: trials, rows, warnings, untested and upgradesFrom. A warning names a workload that lacks
/// redundancy.
Json account_of_chart(const PolicyScope& scope, const Decision& decision);

/// Formats the table and the lines below it. Accepts any JSON.
std::vector<std::string> lines_of_account(const Json& account);

}  // namespace skidpad::gate
