/// @file run_count_testing.hpp
/// How often a randomized test repeats: a few times by default, and many times in nightly runs.
#pragma once

#include <cstdlib>

namespace skidpad::runtime {

/// @param all        with `./dev test --all`, which sets SKIDPAD_ALL_RUNS.
/// @param sanitized  the same with sanitizers, where a run takes eight times as long.
template <class Count>
Count run_count(Count few, Count all, Count sanitized) {
  if (std::getenv("SKIDPAD_ALL_RUNS") == nullptr) return few;
  return SKIDPAD_SANITIZED ? sanitized : all;
}

template <class Count>
Count run_count(Count few, Count all) {
  return run_count(few, all, few);
}

}  // namespace skidpad::runtime
