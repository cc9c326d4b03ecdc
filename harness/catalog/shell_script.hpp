/// @file shell_script.hpp
/// Finds the commands in the script of `sh -c`, without running anything. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::catalog {

/// The words of each simple command, without comments and redirections. A command substitution becomes `$_`.
std::vector<std::vector<std::string>> commands_of_script(std::string_view script);

}  // namespace skidpad::catalog
