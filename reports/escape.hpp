/// @file escape.hpp
/// Text made safe for HTML, XML and terminals. Everything recorded is foreign text: names, errors, evidence.
#pragma once

#include <string>
#include <string_view>

#include "harness/runtime/printable.hpp"

namespace skidpad::reports {

/// For element text and quoted attributes of HTML and XML. Bytes that are no UTF-8 and characters XML forbids become U+FFFD.
std::string escape(std::string_view text);
/// Text that Markdown takes for text: a table's bars, tags, links and mentions included.
std::string escape_markdown(std::string_view text);
/// As GitHub's runner reads workflow commands; values of properties end at more signs than the message does.
std::string for_github(const std::string& text, bool is_property);

using runtime::printable;

/// A number with at most so many decimals and no trailing zeros; never in another locale's spelling.
std::string decimal(double value, int decimals);
/// "steady_state_after" -> "steady state after"
std::string spaced(std::string text);

}  // namespace skidpad::reports
