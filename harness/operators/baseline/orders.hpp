/// @file orders.hpp
/// Values are compared in any order, because a cache lists in any order. Outside metadata and status, an order that all undisturbed runs
/// have is meant, as of arguments or of rules.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Sets LearnedObjects::orders. Its paths are known. @param ignored  see TrialSpec::ignore
void learn_orders(const std::string& object, const std::vector<PlainObjects*>& runs, std::span<const std::string> ignored,
                  LearnedObjects& learned);

/// Only if a controller has written the object, and it has the expected values.
void add_wrong_orders(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected, const PlainObjects& like);

}  // namespace skidpad::operators
