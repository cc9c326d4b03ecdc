/// @file waiver_list.hpp
/// `skidpad list waivers`: the table of all that can excuse a violation, in Markdown. docs/waivers.md ends with it.
#pragma once

#include <string>

namespace skidpad::cli {

std::string waiver_table();

}  // namespace skidpad::cli
