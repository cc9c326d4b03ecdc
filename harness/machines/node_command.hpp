/// @file node_command.hpp
/// Commands as text that no shell on the way to a node can misread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::machines {

/// Builds a command from its words. Use it in co_await expressions, where g++ 12 destroys the elements of a braced list twice.
template <class... Word>
std::vector<std::string> words(const Word&... word) {
  return {std::string(word)...};
}

using runtime::shell_quoted;
/// The whole command as one would type it.
std::string shell_line(const std::vector<std::string>& argv);

/// Splits a line from shell_line() back into its words.
std::vector<std::string> words_of_line(std::string_view line);

/// A command for `/bin/sh -c` that runs argv with the system directories in PATH, in the C locale. Its exit code is never 255, which ssh
/// uses for its own failures.
std::string node_script(const std::vector<std::string>& argv);
/// The same for the login shell that ssh starts. It uses no syntax that sh, fish and csh read differently.
/// @param by_sudo  run with passwordless sudo; SSH_CONNECTION is passed on
std::string login_shell_script(const std::vector<std::string>& argv, bool by_sudo);

}  // namespace skidpad::machines
