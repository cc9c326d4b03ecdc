/// @file printable.hpp
/// The one way in which text that is not skidpad's own reaches a terminal or the log of a CI job: names, reasons, owners, paths, what a
/// file holds. Promise: the result is one line of valid UTF-8 that neither steers a terminal nor gives a command to a CI runner, wherever
/// in a line it stands. Ordinary text, in any script, stays as it is, and so does text that has been through here.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>

namespace skidpad::runtime {

/// Control characters (C0, DEL, C1), line separators and the marks that reorder text become spaces. Bytes that are no UTF-8 become U+FFFD.
/// What CI runners take for a command gets a space: "::error::" becomes ": :error::", and "##[error]" "# #[error]".
std::string printable(std::string_view text);

/// printable(text) and the end of the line, flushed.
void print_line(std::ostream& out, std::string_view text);

}  // namespace skidpad::runtime
