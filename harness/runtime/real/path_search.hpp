/// @file path_search.hpp
/// Programs of this machine by name.
#pragma once

#include <string>

namespace skidpad::runtime {

/// "" if it is not on PATH.
std::string find_on_path(const std::string& program);

}  // namespace skidpad::runtime
