/// @file work.hpp
/// The cost of a simulated run, equal on every machine. One unit is about a microsecond of CPU time.
#pragma once

#include <cstdint>

namespace skidpad::explore {

using Work = std::uint64_t;

}  // namespace skidpad::explore
