/// @file chart_mistakes.hpp
/// The mistakes in a rendered chart that need no run. A run would only wait for such pods until it gives up.
#pragma once

#include "harness/gate/decision.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

/// Adds those that `mistakes` lacks. @param trial  loaded with its files  @param title  of the chart, with its version
void add_chart_mistakes(const scenario::Scenario& trial, const std::string& title, std::vector<gate::Finding>& mistakes);

}  // namespace skidpad::cli
