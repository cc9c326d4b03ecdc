/// @file printable.hpp
/// All text that is not skidpad's own goes through here before it reaches a terminal or the log of a CI job: names, reasons, owners, paths,
/// file contents.
/// Promise: the result is one line of valid UTF-8 that neither controls a terminal nor gives a command to a CI runner, at any position in a
/// line. Ordinary text, in any script, stays unchanged, and so does text that has already been through here.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>

namespace skidpad::runtime {

/// Control characters (C0, DEL, C1), line separators and the marks that reorder text become spaces. Bytes that are no UTF-8 become U+FFFD.
/// What CI runners take for a command gets a space: "::error::" becomes ": :error::", and "##[error]" "# #[error]".
std::string printable(std::string_view text);

/// Prints printable(text) and a newline, and flushes.
void print_line(std::ostream& out, std::string_view text);

}  // namespace skidpad::runtime
