#include "harness/operators/baseline/hidden_values.hpp"

#include <re2/re2.h>

#include "harness/check/short_digest.hpp"

namespace skidpad::operators {
namespace {

/// A digest that is inserted at the end of a run is padded with stars to the length of its value, and loses its colon if the value is
/// shorter.
bool is_hidden_form_of(std::string_view hidden, std::string_view plain) {
  static const RE2 digest(R"(digest:?([0-9a-f]{6})\**)");
  if (hidden == check::short_digest_of(plain)) return true;
  for (re2::StringPiece found[2]; digest.Match(hidden, 0, hidden.size(), RE2::UNANCHORED, found, 2);) {
    const auto begin = std::size_t(found[0].data() - hidden.data());
    if (!plain.starts_with(hidden.substr(0, begin))) return false;
    plain.remove_prefix(begin);
    const std::string unfilled = "digest:" + std::string(found[1]);
    const std::string_view part = plain.substr(0, found[0].size());
    const bool fits = part == std::string_view(found[0]) || check::short_digest_of(part) == unfilled;
    if (!fits && !plain.starts_with(unfilled)) return false;
    plain.remove_prefix(fits ? part.size() : unfilled.size());
    hidden.remove_prefix(begin + found[0].size());
  }
  return hidden == plain;
}

}  // namespace

bool differ_only_in_hiding(std::string_view one, std::string_view other) {
  return is_hidden_form_of(one, other) || is_hidden_form_of(other, one);
}

}  // namespace skidpad::operators
