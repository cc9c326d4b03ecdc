/// @file work.hpp
/// What a simulated run costs, alike on every machine: about a microsecond of a processor each.
#pragma once

#include <cstdint>

namespace skidpad::explore {

using Work = std::uint64_t;

}  // namespace skidpad::explore
