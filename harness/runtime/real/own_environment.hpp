/// @file own_environment.hpp
/// This program's environment, to pass on to the user's own programs. They depend on variables that skidpad cannot know in advance.
#pragma once

#include <unistd.h>

#include <algorithm>
#include <map>
#include <string>

extern char** environ;  // NOLINT(readability-redundant-declaration): unistd.h has it for GNU sources only

namespace skidpad::runtime {

inline std::map<std::string, std::string> own_environment() {
  std::map<std::string, std::string> environment;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string text = *variable;
    const std::size_t equals = std::min(text.find('='), text.size());
    environment[text.substr(0, equals)] = text.substr(std::min(equals + 1, text.size()));
  }
  return environment;
}

}  // namespace skidpad::runtime
