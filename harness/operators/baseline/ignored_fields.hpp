/// @file ignored_fields.hpp
/// The fields that trials never compare, as one table for the code and the reports. A scenario adds to it with `trial.ignore`.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace skidpad::operators {

struct IgnoredFields {
  std::string_view what, why;
  std::string_view pattern;  ///< a regular expression for "RESOURCE PATH"; "" where plain_state.cpp has to look at the value
};

std::span<const IgnoredFields> ignored_fields();
/// @param field  "RESOURCE PATH"  @param asked  see TrialSpec::ignore
bool is_ignored_field(const std::string& field, std::span<const std::string> asked);
/// Checks only `asked`, not the table.
bool is_ignored_on_request(const std::string& field, std::span<const std::string> asked);

}  // namespace skidpad::operators
