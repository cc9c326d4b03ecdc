/// @file fewer_calls.hpp
/// A fault that lasts through a repair hits dozens of calls, of which one or two matter. These functions narrow faults to fewer of the
/// calls that a run has recorded.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "harness/fault/fault.hpp"
#include "harness/history/record.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

using CallsHit = std::map<std::string, fault::CallCounts>;  ///< by fault id; a fault that was not injected has no hits

CallsHit calls_hit_in(const history::RunRecord& record);
std::size_t count_of(const CallsHit& hit);

/// The indexes of the faults that were not injected, or that only affect calls and hit none.
std::set<std::size_t> idle_faults(const scenario::Scenario& scenario, const CallsHit& hit);

struct Narrowed {
  scenario::Scenario scenario;
  std::set<std::size_t> idle;  ///< indexes of faults that have nothing left to hit
  std::string step;  ///< the same text for the same step on a smaller schedule
};

/// The biggest reduction first: dropping some kinds of calls from all faults, then shortening the range of calls of one fault.
std::vector<Narrowed> with_fewer_calls(const scenario::Scenario& scenario, const CallsHit& hit);

}  // namespace skidpad::explore
