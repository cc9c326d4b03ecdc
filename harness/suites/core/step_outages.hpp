/// @file step_outages.hpp
/// Tells the outages that a step caused from those of a fault, because only a fault excuses one.
#pragma once

#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {

/// An outage that a step begins is the step's, also while an earlier fault is still felt.
Interval until_step(const JudgedRun& run, Interval time, const std::vector<Interval>& outages);
/// The same for a probe, which sees an outage late, and loses the request that is under way.
/// @param over  when the fault ended; from then on, any outage after a step is the step's
Interval until_probed_step(const JudgedRun& run, Interval time, Duration over, const std::vector<Interval>& outages);

struct SplitByCause {
  Impairments of_faults;
  Impairments mixed;  ///< a fault came on top of a step's outage, or a step changed what had not yet recovered
};
/// @param hits  each names one subject or probe
SplitByCause split_by_cause(const JudgedRun& run, const Impairments& hits);

}  // namespace skidpad::suites::core
