/// @file combinations.hpp
/// Objects with generated names, and items of a list, cannot be told apart, so their values are compared together. These functions compare
/// which values belong to one object or item.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/plain_state.hpp"

namespace skidpad::operators {

/// Sets LearnedObjects::combinations. Its paths are known.
void learn_combinations(const std::vector<PlainObjects*>& runs, LearnedObjects& learned);

/// Only if a controller has written the objects, and they have the expected values.
void add_swapped_values(std::vector<Difference>& found, const std::string& object, const LearnedObjects& expected,
                        const PlainObjects& like);

}  // namespace skidpad::operators
