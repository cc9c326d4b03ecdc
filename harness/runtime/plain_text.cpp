#include "harness/runtime/plain_text.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::string_view mark = "\xEF\xBB\xBF";

enum class Encoding {
  utf8,
  utf16_little,
  utf16_big,
  utf32
};

/// Detects the encoding by the byte order mark or, as in YAML 1.2 and the original JSON specification, by the zero bytes beside a first
/// ASCII character.
Encoding encoding_of(std::string_view bytes) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv)) return Encoding::utf32;
  if (bytes.starts_with("\xFF\xFE")) return Encoding::utf16_little;
  if (bytes.starts_with("\xFE\xFF")) return Encoding::utf16_big;
  if (bytes.size() < 2) return Encoding::utf8;
  const auto is_zero = [bytes](std::size_t at) { return at < bytes.size() && bytes[at] == '\0'; };
  if (!is_zero(0) && is_zero(1)) return is_zero(2) && is_zero(3) ? Encoding::utf32 : Encoding::utf16_little;
  if (is_zero(0) && !is_zero(1)) return Encoding::utf16_big;
  return is_zero(0) && is_zero(2) && bytes.size() > 3 && !is_zero(3) ? Encoding::utf32 : Encoding::utf8;
}

/// An error at the position just after the end of `text`.
BadText bad_after(std::string_view text, std::string what) {
  BadText bad;
  for (const char c : text) {
    if (c == '\n') {
      ++bad.line;
      bad.column = 1;
    } else if ((static_cast<unsigned char>(c) & 0xC0) != 0x80) {
      ++bad.column;
    }
  }
  bad.what = std::move(what);
  return bad;
}

std::optional<BadText> utf8_from_utf16(std::string_view bytes, bool little, std::string& text) {
  const auto unit = [&](std::size_t at) {
    const auto first = static_cast<unsigned char>(bytes[at]), second = static_cast<unsigned char>(bytes[at + 1]);
    return static_cast<std::uint32_t>(little ? first | second << 8 : second | first << 8);
  };
  text.reserve(bytes.size() / 2 + bytes.size() / 8);
  std::size_t at = bytes.size() > 1 && unit(0) == 0xFEFF ? 2 : 0;  // skip the byte order mark
  for (; at + 1 < bytes.size(); at += 2) {
    std::uint32_t character = unit(at);
    if (character >= 0xD800 && character <= 0xDFFF) {
      const std::uint32_t low = character < 0xDC00 && at + 3 < bytes.size() ? unit(at + 2) : 0;
      if (low < 0xDC00 || low > 0xDFFF) return bad_after(text, "has half a UTF-16 character; expected a file saved as UTF-8");
      character = 0x10000 + ((character - 0xD800) << 10) + (low - 0xDC00);
      at += 2;
    }
    append_character(text, character);
  }
  if (at < bytes.size()) return bad_after(text, "ends within a UTF-16 character; expected a file saved as UTF-8");
  return std::nullopt;
}

/// "\r\n" and a "\r" alone become "\n".
void unify_line_ends(std::string& text) {
  const std::size_t first = text.find('\r');
  if (first == std::string::npos) return;
  std::size_t to = first;
  for (std::size_t from = first; from < text.size(); ++from) {
    if (text[from] == '\r') {
      if (from + 1 < text.size() && text[from + 1] == '\n') ++from;
      text[to++] = '\n';
    } else {
      text[to++] = text[from];
    }
  }
  text.resize(to);
}

/// Removes escape sequences such as "\x1B[1;32m", which come with text copied from a terminal or a build log.
void remove_colours(std::string& text) {
  const std::size_t first = text.find("\x1B[");
  if (first == std::string::npos) return;
  std::size_t to = first;
  for (std::size_t from = first; from < text.size();) {
    if (text.compare(from, 2, "\x1B[") == 0) from = std::min(text.find_first_not_of("0123456789;", from + 2), text.size() - 1) + 1;
    else text[to++] = text[from++];
  }
  text.resize(to);
}

/// A Markdown fence is easily copied along with the text. Its lines become blank.
void remove_fence(std::string& text) {
  const auto blank_line_at = [&text](std::size_t at) {
    if (at == std::string::npos || text.compare(at, 3, "```") != 0) return false;
    std::fill(text.begin() + static_cast<std::ptrdiff_t>(at),
              text.begin() + static_cast<std::ptrdiff_t>(std::min(text.find('\n', at), text.size())), ' ');
    return true;
  };
  if (!blank_line_at(text.find_first_not_of(" \n"))) return;
  const std::size_t end = text.find_last_not_of(" \n");
  if (end != std::string::npos) blank_line_at(text.rfind('\n', end) + 1);
}

}  // namespace

void append_character(std::string& text, std::uint32_t character) {
  if (character < 0x80) {
    text += static_cast<char>(character);
    return;
  }
  int following = character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
  constexpr unsigned char leads[] = {0, 0xC0, 0xE0, 0xF0};
  text += static_cast<char>(leads[following] | (character >> (6 * following)));
  while (following-- > 0) text += static_cast<char>(0x80 | ((character >> (6 * following)) & 0x3F));
}

std::size_t utf8_length(std::string_view text, std::size_t at) {
  const auto byte = [&](std::size_t offset) -> unsigned {
    return at + offset < text.size() ? static_cast<unsigned char>(text[at + offset]) : 0u;
  };
  const auto follows = [&](std::size_t offset) { return (byte(offset) & 0xC0) == 0x80; };
  const unsigned first = byte(0), second = byte(1);
  if (first < 0x80) return 1;
  if (first >= 0xC2 && first <= 0xDF) return follows(1) ? 2 : 0;
  if (first >= 0xE0 && first <= 0xEF) {
    if (first == 0xE0 && second < 0xA0) return 0;
    if (first == 0xED && second > 0x9F) return 0;
    return follows(1) && follows(2) ? 3 : 0;
  }
  if (first >= 0xF0 && first <= 0xF4) {
    if (first == 0xF0 && second < 0x90) return 0;
    if (first == 0xF4 && second > 0x8F) return 0;
    return follows(1) && follows(2) && follows(3) ? 4 : 0;
  }
  return 0;
}

std::optional<BadText> make_plain_text(std::string& bytes) {
  const Encoding encoding = encoding_of(bytes);
  if (encoding == Encoding::utf32) return BadText{1, 1, "is UTF-32; expected a file saved as UTF-8"};
  if (encoding != Encoding::utf8) {
    std::string text;
    if (auto bad = utf8_from_utf16(bytes, encoding == Encoding::utf16_little, text)) return bad;
    bytes = std::move(text);
  }
  std::size_t marks = 0;  // there are two if one tool put its mark before that of another
  while (std::string_view(bytes).substr(marks).starts_with(mark)) marks += mark.size();
  if (marks > 0) bytes.erase(0, marks);
  unify_line_ends(bytes);
  remove_colours(bytes);
  remove_fence(bytes);
  return std::nullopt;
}

std::string word_of(std::string bytes) {
  (void)make_plain_text(bytes);
  constexpr std::string_view blanks = " \t\n";
  bytes.erase(bytes.find_last_not_of(blanks) + 1);
  bytes.erase(0, std::min(bytes.find_first_not_of(blanks), bytes.size()));
  return bytes;
}

std::optional<BadText> find_bad_utf8(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = utf8_length(text, at);
    if (length == 0) {
      return bad_after(text.substr(0, at),
                       "has the byte 0x" + to_hex(text.substr(at, 1)) + ", which is not UTF-8 here; expected a file saved as UTF-8");
    }
    at += length;
  }
  return std::nullopt;
}

std::optional<BadText> find_zero_byte(std::string_view text) {
  const std::size_t at = text.find('\0');
  if (at == std::string_view::npos) return std::nullopt;
  return bad_after(text.substr(0, at), "has a zero byte, as a file does that was not written to its end; expected text");
}

std::string to_text(const BadText& bad) {
  return "line " + std::to_string(bad.line) + ", column " + std::to_string(bad.column) + ": " + bad.what;
}

}  // namespace skidpad::runtime
