/// @file text_patterns.hpp
/// Searches for regular expressions that clients send, in texts that clients send. RE2 does it, whose syntax is that of Go.
/// Promise: neither the depth of the stack nor much more than the product of both lengths is needed, whatever they are.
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
/// Matches from left to right, which do not overlap.
/// @param limit  how many at most; below 0 all
std::vector<std::string> all_matches(const std::string& text, const std::string& pattern, std::int64_t limit);

}  // namespace skidpad::client::cel
