/// @file monotonic_clock.hpp
/// A monotonic clock for programs that have no runtime.
#pragma once

#include <time.h>

#include <chrono>

namespace skidpad::driver::process {

inline std::chrono::milliseconds monotonic_now() {
  timespec time{};
  ::clock_gettime(CLOCK_MONOTONIC, &time);
  return std::chrono::milliseconds(time.tv_sec * 1000LL + time.tv_nsec / 1'000'000);
}

}  // namespace skidpad::driver::process
