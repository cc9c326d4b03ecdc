/// @file aim.hpp
/// A mishap that an exploration wants to try, and the scenario that it is tried with.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct Aim {
  scenario::Mishap mishap;
  std::string site, situation;   ///< see CallPlace
  bool is_after_faults = false;  ///< then the run has to end as it does without the mishap
};

/// Aims in one run, which is forked at each of them.
struct Sweep {
  std::vector<scenario::Mishap> before;  ///< which that run has itself
  std::vector<std::string> end;          ///< of that run
  std::vector<Aim> aims;
};

/// Without limits of time, and without what holds only while controllers are left in peace. It runs as the scenario does.
scenario::Scenario with_time_for_mishaps(scenario::Scenario scenario, const Sweep& sweep);

/// @param stem  from with_time_for_mishaps()
scenario::Scenario with_mishap(scenario::Scenario stem, const Sweep& sweep, const Aim& aim);

/// Without what it expects of its very faults, so that some can be left out.
scenario::Scenario with_open_end(scenario::Scenario scenario);

}  // namespace skidpad::explore
