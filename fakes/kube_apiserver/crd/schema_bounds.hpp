/// @file schema_bounds.hpp
/// The largest values that a schema allows, as the real server estimates them before it accepts a CEL rule. It assumes that no request is
/// larger than 3 MiB.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::fakes::kube_apiserver {

struct SchemaBounds {
  std::uint64_t elements_max = 0;  ///< characters, items or members; 0 for other types
  std::uint64_t bytes_min = 0;     ///< in JSON
};

/// None for values without a type, which rules cannot see.
std::optional<SchemaBounds> bounds_of(const Json& schema);

/// How often a value of at least this size fits into one request.
std::uint64_t occurrences_max(const SchemaBounds& bounds);

}  // namespace skidpad::fakes::kube_apiserver
