/// @file run_length.hpp
/// Estimates in advance how long a run occupies an existing cluster.
/// Promise: it uses only the plan. Limits: it is an estimate, because it is unknown how quickly the cluster starts its pods.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

struct RunLength {
  Duration usual{};     ///< if the cluster recovers nearly as soon as its timers let it
  Duration hopeless{};  ///< if it does not recover
};

RunLength length_of(const RunPlan& plan);
/// In whole minutes, rounded up: "10 min", "1 h 5 min".
std::string in_minutes(Duration duration);
/// "about 10 min, and 21 min if the cluster does not recover"
std::string in_words(const RunLength& length);

}  // namespace skidpad::scenario
