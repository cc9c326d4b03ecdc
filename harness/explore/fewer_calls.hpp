/// @file fewer_calls.hpp
/// A fault that lasts through a repair hits dozens of calls, of which one or two matter. Here are the ways to hit fewer of those that a run
/// has recorded.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "harness/fault/fault.hpp"
#include "harness/history/record.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

using CallsHit = std::map<std::string, fault::CallCounts>;  ///< by the fault's id; one that was not made has hit none

CallsHit calls_hit_in(const history::RunRecord& record);
std::size_t count_of(const CallsHit& hit);

/// The places of the faults that were not made, or hit no call though they are for nothing else.
std::set<std::size_t> idle_faults(const scenario::Scenario& scenario, const CallsHit& hit);

struct Narrowed {
  scenario::Scenario scenario;
  std::set<std::size_t> idle;  ///< places of faults that have nothing left to hit
  std::string step;  ///< the same text for the same step on a smaller schedule
};

/// The boldest first: without calls of some kinds in all faults, then with a shorter stretch of the calls of one fault.
std::vector<Narrowed> with_fewer_calls(const scenario::Scenario& scenario, const CallsHit& hit);

}  // namespace skidpad::explore
