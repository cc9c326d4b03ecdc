/// @file spelling.hpp
/// What people type where values.hpp wants its one written form: other case, spaces, `Yes`, "1.5 min", "3 * floor", a number in quotes.
/// Promise: a value is given only where one thing can be meant. Where nothing is understood, `wrong` is empty, and the complaint of the
/// strict parser stands. Left ambiguous on purpose: a time without a unit, `030` (24 to some readers of YAML), `1,000`, "1M" (a month to
/// systemd), `1` for true.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "harness/language/values.hpp"

namespace skidpad::language {

Parsed<TimeSpan> guess_time_span(std::string_view text);
Parsed<Ratio> guess_ratio(std::string_view text);
Parsed<std::uint32_t> guess_count(std::string_view text);
Parsed<Target> guess_target(std::string_view text);
std::optional<bool> guess_truth(std::string_view text);

/// The known word that differs only in case, quotes and in how its parts are joined ("Power-Off", "powerOff"); empty if none, or several,
/// do.
std::string_view guess_word(std::string_view text, std::span<const std::string_view> known);

/// Without spaces around it, nor the typographic quotes of a word processor.
std::string_view bare_text(std::string_view text);

}  // namespace skidpad::language
