/// @file last_line.hpp
/// What a program printed last, for a message.
#pragma once

#include <string>
#include <string_view>

namespace skidpad::runtime {

/// Ignores trailing white space and empty lines.
inline std::string last_line_of(std::string_view text) {
  text = text.substr(0, text.find_last_not_of(" \r\n") + 1);
  return std::string(text.substr(text.rfind('\n') + 1));
}

}  // namespace skidpad::runtime
