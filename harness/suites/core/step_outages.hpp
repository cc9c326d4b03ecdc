/// @file step_outages.hpp
/// Separates the outages that a step caused from those that a fault caused, because only a fault excuses an outage.
#pragma once

#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {

/// Ends `time` at the first step that begins an outage. That outage is blamed on the step, even while an earlier fault still has effects.
Interval until_step(const JudgedRun& run, Interval time, const std::vector<Interval>& outages);
/// Like until_step(), but for a probe, which sees an outage late, and loses the request that is in flight.
/// @param over  when the fault ended; from then on, any outage after a step is blamed on the step
Interval until_probed_step(const JudgedRun& run, Interval time, Duration over, const std::vector<Interval>& outages);

struct SplitByCause {
  Impairments of_faults;
  Impairments mixed;  ///< a fault came on top of a step's outage, or a step changed what had not yet recovered
};
/// @param hits  each names one subject or probe
SplitByCause split_by_cause(const JudgedRun& run, const Impairments& hits);

}  // namespace skidpad::suites::core
