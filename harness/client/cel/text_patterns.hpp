/// @file text_patterns.hpp
/// Regular expression search where clients supply both the pattern and the text. Uses RE2, which has Go's syntax.
/// Promise: no input needs a deep stack, or much more work than the product of the two lengths.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <vector>

namespace skidpad::client::cel {

/// What the searches throw for an invalid pattern, in Go's words: "error parsing regexp: missing closing ): `(`".
struct PatternError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The message of that error; "" for a valid pattern.
std::string pattern_problem(const std::string& pattern);

bool is_full_match(const std::string& text, const std::string& pattern);
bool has_match(const std::string& text, const std::string& pattern);
/// The first match, or "".
std::string first_match(const std::string& text, const std::string& pattern);
/// Non-overlapping matches, from left to right.
/// @param limit  the maximum number of matches; negative = all
std::vector<std::string> all_matches(const std::string& text, const std::string& pattern, std::int64_t limit);

}  // namespace skidpad::client::cel
