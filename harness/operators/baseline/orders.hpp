/// @file orders.hpp
/// Values are normally compared in any order, because a cache lists in any order. But outside metadata and status, an order that all
/// undisturbed runs share is intentional, as with arguments or rules.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Sets LearnedObjects::orders. LearnedObjects::paths must already be set.
/// @param ignored  see TrialSpec::ignore
void learn_orders(const std::string& object, const std::vector<PlainObjects*>& runs, std::span<const std::string> ignored,
                  LearnedObjects& learned);

/// Compares only if a controller has written the object, and it has the expected values.
void add_wrong_orders(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected, const PlainObjects& like);

}  // namespace skidpad::operators
