/// @file moments.hpp
/// What a run got to see: each thing that the cluster told or did, together with the trouble it had at that time. Who looks for rare paths
/// goes on from runs that saw something new.
#pragma once

#include <map>
#include <set>
#include <string>

#include "harness/history/record.hpp"

namespace skidpad::explore {

/// "node-healer:RemediationFailed during power_off, stop_process"; "" before the first fault is "calm".
std::set<std::string> moments_of(const history::RunRecord& record);

/// The words of scenario::triggers() that the run would have set off, once its faults had begun; with the number of faults that were made
/// before.
std::map<std::string, std::size_t> triggers_of(const history::RunRecord& record);

/// Those of them that are a controller's steps, and came after the last fault and before the recovery was over: in their order, one for
/// each Event, and none more than twice.
std::vector<std::string> last_steps_of(const history::RunRecord& record);

struct TimedStep {
  std::string trigger;
  runtime::Duration after_faults{};  ///< since the last one began
  runtime::Duration lasts{};         ///< until the next step; zero for the last
};
/// The same steps, each only the first time. Without backups, which come all the time, and without those that are over before a fault could
/// hit them.
std::vector<TimedStep> timed_steps_of(const history::RunRecord& record);

}  // namespace skidpad::explore
