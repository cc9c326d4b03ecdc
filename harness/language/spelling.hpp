/// @file spelling.hpp
/// Accepts what people type instead of the one canonical form in values.hpp: other case, spaces, `Yes`, "1.5 min", "3 * floor", a number in
/// quotes.
/// Promise: a value is returned only if the text has exactly one meaning. If the text is not understood at all, `wrong` is empty, and the
/// strict parser's error is used.
/// Refused as ambiguous on purpose: a time without a unit, `030` (24 to some YAML parsers), `1,000`, "1M" (a month to systemd), `1` for
/// true.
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

/// The known word that differs from the text only in case, quotes and how its parts are joined ("Power-Off", "powerOff"). Empty if no word
/// or several words match.
std::string_view guess_word(std::string_view text, std::span<const std::string_view> known);

/// Strips surrounding spaces, and the typographic quotes of a word processor.
std::string_view bare_text(std::string_view text);

}  // namespace skidpad::language
