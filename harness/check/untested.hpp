/// @file untested.hpp
/// What a reader of a verdict may take for tested, although the run did not test it.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::check {

/// Each line is "SUBJECT: WHY".
std::vector<std::string> untested_in(const JudgedRun& run);

}  // namespace skidpad::check
