#include "harness/scenario/own/conduct.hpp"

#include <algorithm>

namespace skidpad::scenario {

language::ListRule<language::TextRule> exempt_resources_rule() {
  const auto matches = [](std::string_view text) {
    const auto is_word = [](std::string_view word) {
      return !word.empty() && word.size() <= 63 &&
             std::ranges::all_of(word, [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.'; });
    };
    if (text.starts_with('/')) text.remove_prefix(1);  // a path
    const std::size_t slash = text.find('/');
    return is_word(text.substr(0, slash)) && (slash == std::string_view::npos || is_word(text.substr(slash + 1)));
  };
  return {
      {"^/?[a-z0-9.-]{1,63}(/[a-z0-9.-]{1,63})?$", matches, "a resource as in RBAC, such as secrets or databases/status"}, 0, 100, true};
}

}  // namespace skidpad::scenario
