#include "harness/runtime/shell_quoted.hpp"

#include <algorithm>

namespace skidpad::runtime {

std::string shell_quoted(std::string_view text) {
  const auto is_plain = [](char character) {
    return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z') || (character >= '0' && character <= '9') ||
           std::string_view("_-+=./:,@%").find(character) != std::string_view::npos;
  };
  // A leading "=" is special to zsh. "-" and the other plain characters mean nothing to the shell itself.
  if (!text.empty() && text[0] != '=' && std::all_of(text.begin(), text.end(), is_plain)) return std::string(text);
  std::string quoted = "'";
  for (const char character : text) {
    if (character == '\'') quoted += "'\\''";
    else quoted += character;
  }
  return quoted + "'";
}

}  // namespace skidpad::runtime
