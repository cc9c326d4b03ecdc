/// @file node_command.hpp
/// Commands as text that no shell on the way to a node can misread.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/shell_quoted.hpp"

namespace skidpad::machines {

/// A command from its words, for co_await expressions: what braces hold there g++ 12 destroys twice.
template <class... Word>
std::vector<std::string> words(const Word&... word) {
  return {std::string(word)...};
}

using runtime::shell_quoted;
/// The whole command as one would type it.
std::string shell_line(const std::vector<std::string>& argv);

/// The words of such a line again.
std::vector<std::string> words_of_line(std::string_view line);

/// A command for `/bin/sh -c` that runs argv where the system's own programs are found, in the C locale. Its exit code is never 255, by
/// which ssh tells its own failures.
std::string node_script(const std::vector<std::string>& argv);
/// The same for the login shell that ssh talks to, whichever it is (sh, fish, csh): nothing in it means something to only one of them.
/// @param by_sudo  by sudo, without a password; the end of the ssh connection is passed on
std::string login_shell_script(const std::vector<std::string>& argv, bool by_sudo);

}  // namespace skidpad::machines
