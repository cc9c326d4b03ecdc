// The precompiled header of all tests.
#pragma once
#include "cmake/pch.hpp"
// These must follow pch.hpp, which specialises a template of <string>.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

namespace skidpad::test_folders {
extern const char source[];
extern const char binary[];
}  // namespace skidpad::test_folders

// The paths of the checkout and its build/bin, usable next to string literals. They are not literals themselves, because checkouts could
// then not share the compiler cache.
#define SKIDPAD_SOURCE_DIR "" + std::string(::skidpad::test_folders::source) + ""
#define SKIDPAD_BINARY_DIR "" + std::string(::skidpad::test_folders::binary) + ""

namespace skidpad::common_templates {
/// See common_templates.hpp. Without this, each unit that uses std::regex would take seconds longer to compile.
inline bool use_regex(const std::string& text, std::smatch& match) {
  return std::regex_search(text, match, std::regex("a")) || std::regex_match(std::regex_replace(text, std::regex(text), "b"), std::regex());
}
}  // namespace skidpad::common_templates
