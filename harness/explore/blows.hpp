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

/// All that fit the scenario: at the step, and just before the next one if that is long in coming.
std::vector<Blow> blows_at(const TimedStep& step, const scenario::Scenario& scenario);

}  // namespace skidpad::explore
