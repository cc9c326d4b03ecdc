/// @file shell_command.hpp
/// The rule for keys whose value is a script.
#pragma once

#include "harness/language/rules.hpp"

namespace skidpad::language {

inline TextRule shell_command_rule() {
  const auto fits = [](std::string_view text) {
    return text.find_first_not_of(" \t\r\n") != std::string_view::npos && text.find('\0') == std::string_view::npos;
  };
  return {.pattern = "\\S", .matches = fits, .expected = "a command line for /bin/sh", .verbatim = true};
}

}  // namespace skidpad::language
