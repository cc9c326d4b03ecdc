#include "reports/escape.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>

namespace skidpad::reports {
namespace {

constexpr std::string_view replacement = "\xEF\xBF\xBD";

/// The length of the valid UTF-8 sequence at the front, and its code point; 0 where there is none.
std::size_t decode(std::string_view text, std::uint32_t& code_point) {
  const auto byte = [&text](std::size_t i) { return static_cast<unsigned char>(text[i]); };
  const unsigned char lead = byte(0);
  const std::size_t length = lead < 0x80 ? 1 : lead >> 5 == 6 ? 2 : lead >> 4 == 14 ? 3 : lead >> 3 == 30 ? 4 : 0;
  if (length == 0 || length > text.size()) return 0;
  code_point = length == 1 ? lead : lead & (0x7F >> length);
  for (std::size_t i = 1; i < length; ++i) {
    if (byte(i) >> 6 != 2) return 0;
    code_point = code_point << 6 | (byte(i) & 0x3F);
  }
  constexpr std::uint32_t least[] = {0, 0, 0x80, 0x800, 0x10000};
  if (code_point < least[length] || code_point > 0x10FFFF || (code_point >= 0xD800 && code_point <= 0xDFFF)) return 0;
  return length;
}

bool allowed_in_xml(std::uint32_t code_point) {
  if (code_point < 0x20) return code_point == '\t' || code_point == '\n' || code_point == '\r';
  return code_point != 0xFFFE && code_point != 0xFFFF;
}

}  // namespace

std::string escape(std::string_view text) {
  std::string escaped;
  escaped.reserve(text.size() + text.size() / 8);
  while (!text.empty()) {
    std::uint32_t code_point = 0;
    const std::size_t length = decode(text, code_point);
    if (length == 0 || !allowed_in_xml(code_point)) escaped += replacement;
    else if (code_point == '&') escaped += "&amp;";
    else if (code_point == '<') escaped += "&lt;";
    else if (code_point == '>') escaped += "&gt;";
    else if (code_point == '"') escaped += "&quot;";
    else if (code_point == '\'') escaped += "&#39;";
    else escaped += text.substr(0, length);
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return escaped;
}

std::string spaced(std::string text) {
  std::replace(text.begin(), text.end(), '_', ' ');
  return text;
}

std::string escape_markdown(std::string_view text) {
  std::string safe;
  for (const char letter : printable(text)) {
    if (std::string_view("\\`*_{}[]<>|#&~@!").find(letter) == std::string_view::npos) safe += letter;
    else safe += "&#" + std::to_string(static_cast<int>(letter)) + ";";
  }
  return safe;
}

std::string decimal(double value, int decimals) {
  if (!std::isfinite(value)) return std::isnan(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
  char buffer[400];
  const auto end = std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::fixed, decimals);
  std::string text(buffer, end.ptr);
  if (text.find('.') == std::string::npos) return text;
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text == "-0" ? "0" : text;
}

std::string for_github(const std::string& text, bool is_property) {
  std::string safe;
  for (const char letter : text) {
    if (letter == '%') safe += "%25";
    else if (letter == '\r') safe += "%0D";
    else if (letter == '\n') safe += "%0A";
    else if (is_property && letter == ':') safe += "%3A";
    else if (is_property && letter == ',') safe += "%2C";
    else safe += letter;
  }
  return printable(safe);
}

}  // namespace skidpad::reports
