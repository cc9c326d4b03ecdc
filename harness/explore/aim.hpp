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

/// The aims of one run, which is forked at each of them.
struct Sweep {
  std::vector<scenario::Mishap> before;  ///< the mishaps that this run already has
  std::vector<std::string> end;          ///< the end state of this run
  std::vector<Aim> aims;
};

/// The scenario with longer deadlines, and without expected times or the guarantees that hold only for undisturbed controllers. It runs as
/// the original does.
scenario::Scenario with_time_for_mishaps(scenario::Scenario scenario, const Sweep& sweep);

/// @param stem  from with_time_for_mishaps()
scenario::Scenario with_mishap(scenario::Scenario stem, const Sweep& sweep, const Aim& aim);

/// The scenario without the expectations that depend on its exact faults, so that some faults can be left out.
scenario::Scenario with_open_end(scenario::Scenario scenario);

}  // namespace skidpad::explore
