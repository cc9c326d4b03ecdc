/// @file assert_file.hpp
/// Reads KUTTL's assert and errors files, with TestAssert, and Chainsaw's assert and error files, with Test.
/// Promise: whatever could change the result of such a file is either evaluated or refused by name. Their time limits and log collectors
/// are not used.
#pragma once

#include "harness/scenario/objects/object_rule.hpp"

namespace skidpad::scenario {

enum class AssertSense {
  must_match,
  must_not_match
};

struct AssertNamespaces {
  std::string given;     ///< by the scenario; "" for none
  std::string fallback;  ///< see compile_check()
};

/// Throws UsageError with file and line.
void add_assert_file(const std::string& file, AssertSense sense, const AssertNamespaces& namespaces, CompiledCheck& check);

}  // namespace skidpad::scenario
