/// @file schema_bounds.hpp
/// How large values can get that a schema allows, as the real server reckons before it takes a rule over them: no request is larger than 3
/// MiB.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::fakes::kube_apiserver {

struct SchemaBounds {
  std::uint64_t elements_max = 0;  ///< characters, items or members; 0 of what has none
  std::uint64_t bytes_min = 0;     ///< in JSON
};

/// None of what rules cannot see: values without a type.
std::optional<SchemaBounds> bounds_of(const Json& schema);

/// How often a value of at least this size fits into one request.
std::uint64_t occurrences_max(const SchemaBounds& bounds);

}  // namespace skidpad::fakes::kube_apiserver
