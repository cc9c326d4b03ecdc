/// @file plain_text.hpp
/// The one place that turns the bytes of a user's file into text: UTF-8 without a byte order mark, whose lines end in "\n".
/// Editors, Windows and its shells save files with a byte order mark, in UTF-16 or with "\r\n" line endings. All of these read like the
/// plain file. So does text that was copied with its Markdown fence (```) or with terminal colour codes.
/// Promise: time and memory are linear in the size, and text that is already plain is not copied.
/// Not here: code pages such as Windows-1252, which cannot be detected reliably. find_bad_utf8() reports their first invalid byte.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace skidpad::runtime {

/// Why the bytes are not valid text, and where. Line and character both count from 1.
struct BadText {
  std::size_t line = 1;
  std::size_t column = 1;
  std::string what;   ///< "has the byte 0xfc, which is not UTF-8 here; expected a file saved as UTF-8"
};

/// Makes the bytes plain text in place. Bytes that are no UTF-8 stay as they are. Refuses UTF-32 and broken UTF-16.
[[nodiscard]] std::optional<BadText> make_plain_text(std::string& bytes);

/// The one word that a file holds, such as a token, without the blanks and newlines that come with it. Broken UTF-16 stays as it is.
std::string word_of(std::string bytes);

/// The first byte that is not UTF-8: overlong, a surrogate, cut short, beyond U+10FFFF.
std::optional<BadText> find_bad_utf8(std::string_view text);
std::optional<BadText> find_zero_byte(std::string_view text);

/// Length of the UTF-8 sequence at `at`, or 0 if there is none.
std::size_t utf8_length(std::string_view text, std::size_t at);

void append_character(std::string& text, std::uint32_t character);

/// "line 3, column 7: has ...", for parsers whose errors are a single string.
std::string to_text(const BadText& bad);

}  // namespace skidpad::runtime
