// What every test starts with.
#pragma once
#include "cmake/pch.hpp"
// After it, since it specialises a template of <string>.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

namespace skidpad::test_folders {
extern const char source[];
extern const char binary[];
}  // namespace skidpad::test_folders

// The checkout and its build/bin, to be written next to string literals. As literals themselves they would keep checkouts from sharing the
// compiler cache.
#define SKIDPAD_SOURCE_DIR "" + std::string(::skidpad::test_folders::source) + ""
#define SKIDPAD_BINARY_DIR "" + std::string(::skidpad::test_folders::binary) + ""

namespace skidpad::common_templates {
/// See common_templates.hpp. Each unit that uses std::regex would take seconds longer.
inline bool use_regex(const std::string& text, std::smatch& match) {
  return std::regex_search(text, match, std::regex("a")) || std::regex_match(std::regex_replace(text, std::regex(text), "b"), std::regex());
}
}  // namespace skidpad::common_templates
