/// @file blows.hpp
/// A blow is a second fault at a certain step of a repair or an upgrade: what the controller counts on just then goes away.
#pragma once

#include "harness/explore/moments.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct Blow {
  scenario::Fault fault;  ///< with its moment
  std::string kind;       ///< equal for blows that do the same at the same step, in whichever scenario
  double weight = 1;      ///< how much it is wanted
  double seconds = 0;     ///< by which it makes a run longer, with stock timers
};

// In times that a node may be silent.
inline constexpr int hiccup_graces = 1, noticed_graces = 3, given_up_graces = 10;

Blow blow_of(double weight, fault::Kind kind, const std::string& target, int graces = 0, std::string_view process = "");
/// The first few nodes of a role, as targets: one of them is the node that a step is about, one has had its turn, and one has it before it.
std::vector<std::string> each_of(const std::string& role, std::uint32_t count);

/// All that fit the scenario: at the step, and just before the next one if that is long in coming.
std::vector<Blow> blows_at(const TimedStep& step, const scenario::Scenario& scenario);

}  // namespace skidpad::explore
