/// @file forked_calls.hpp
/// One simulated run, forked at calls of its controllers: an experiment with a mishap there costs only what comes after it.
/// Promise: it records the bytes that `skidpad run` records for its scenario and the same seed.
#pragma once

#include "harness/explore/real/warm_cluster.hpp"

namespace skidpad::explore {

/// As try_from_start(), with a survey of the calls in its result.
ExperimentResult try_and_survey(const Experiment& experiment, const ExperimentOptions& options);

/// @param experiments  like `stem` except for their expectations, and with one more mishap, whose call has no *
/// @param ended   receives an experiment's index and its result, with a survey; not called for an experiment whose call never happens
void try_at_calls(const scenario::Scenario& stem, const std::vector<Experiment>& experiments, const ExperimentOptions& options,
                  const std::function<void(std::size_t, const ExperimentResult&)>& ended);

}  // namespace skidpad::explore
