/// @file combinations.hpp
/// Objects with generated names, and items of a list, cannot be told apart, so their values are compared as one pool. These functions also
/// compare which values occur together in one object or item.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Sets LearnedObjects::combinations. LearnedObjects::paths must already be set.
void learn_combinations(const std::vector<PlainObjects*>& runs, LearnedObjects& learned);

/// Compares only if a controller has written the objects, and they have the expected values.
void add_swapped_values(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected,
                        const PlainObjects& like);

}  // namespace skidpad::operators
