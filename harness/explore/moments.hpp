/// @file moments.hpp
/// The moments of a run: each thing that the cluster reported or did, together with the faults that were active then. To find rare paths,
/// exploration continues from runs that saw a new moment.
#pragma once

#include <map>
#include <set>
#include <string>

#include "harness/history/record.hpp"

namespace skidpad::explore {

/// Such as "node-healer:RemediationFailed during power_off, stop_process". A moment with no active fault ends in "during calm".
std::set<std::string> moments_of(const history::RunRecord& record);

/// The names in scenario::triggers() that the run would have fired after its first fault, each with the number of faults injected before
/// it.
std::map<std::string, std::size_t> triggers_of(const history::RunRecord& record);

/// The triggers that are a controller's steps and came between the last fault and the end of the recovery. They are in order, one for each
/// Event, and none appears more than twice.
std::vector<std::string> last_steps_of(const history::RunRecord& record);

struct TimedStep {
  std::string trigger;
  runtime::Duration after_faults{};  ///< since the last fault began
  runtime::Duration lasts{};         ///< until the next step; zero for the last
};
/// The same steps, but only the first occurrence of each. Leaves out backups, which happen all the time, and steps that are over before a
/// fault could hit them.
std::vector<TimedStep> timed_steps_of(const history::RunRecord& record);

}  // namespace skidpad::explore
