/// @file refusal.hpp
/// Why something is not accepted as evidence: a name that tests and scripts can rely on, and a sentence for people.
/// docs/reference/formats.md lists all names.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

namespace skidpad::gate {

struct Refusal {
  std::string name;  ///< other_template, altered_record, ...
  std::string what;
};

/// A refusal as an Error, for functions that return a Result: the name is the error's `reason`.
inline runtime::Error refused(std::string_view name, std::string what) {
  return {runtime::ErrorCode::corrupt, std::move(what), 0, std::string(name)};
}
inline Refusal refusal_of(const runtime::Error& error) { return {error.reason, error.message}; }

}  // namespace skidpad::gate
