/// @file sample_changes.hpp
/// Guesses which changes to a custom resource make its operator create, resize and delete things. It uses only field names, values and the
/// schema.
/// Promise: the schema and its CEL rules accept the patches in their order. A webhook may still refuse them.
#pragma once

#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::operators::init {

struct SampleChange {
  std::string about;          ///< "Grow spec.storage."
  std::vector<Json> patches;  ///< merge patches, or JSON patches for fields within lists
};

/// Returns at least one change, if only to a label.
/// @param schema  may be null
std::vector<SampleChange> guess_changes(const Json& sample, const Json& schema, std::size_t count_max);

}  // namespace skidpad::operators::init
