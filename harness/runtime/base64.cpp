#include "harness/runtime/base64.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <cstring>

namespace skidpad::runtime {
namespace {

constexpr char base64_digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::uint32_t no_digit = ~0U;  ///< its highest bits are above any group's

/// Two characters for every 12 bits: half the look-ups of a table of 64.
constexpr std::array<char, 2 * 4096> make_pairs() {
  std::array<char, 2 * 4096> digit_pairs{};
  for (std::size_t i = 0; i < 4096; ++i) {
    digit_pairs[2 * i] = base64_digits[i >> 6];
    digit_pairs[2 * i + 1] = base64_digits[i & 63];
  }
  return digit_pairs;
}
/// The value of each character at each of the four positions of a group.
constexpr std::array<std::array<std::uint32_t, 256>, 4> make_places() {
  std::array<std::array<std::uint32_t, 256>, 4> digit_places{};
  for (std::size_t place = 0; place < 4; ++place) {
    digit_places[place].fill(no_digit);
    for (std::uint32_t i = 0; i < 64; ++i) digit_places[place][static_cast<unsigned char>(base64_digits[i])] = i << (18 - 6 * place);
  }
  return digit_places;
}
constexpr auto digit_pairs = make_pairs();
constexpr auto digit_places = make_places();

/// Digits of the standard alphabet, followed by any amount of padding.
bool decode_digits(std::string_view text, std::string& bytes) {
  while (text.ends_with('=')) text.remove_suffix(1);
  const std::size_t rest = text.size() % 4;
  if (rest == 1) return false;
  bytes.resize(text.size() * 3 / 4);
  char* to = bytes.data();
  const auto at = [&text](std::size_t place) { return digit_places[place][static_cast<unsigned char>(text[place])]; };
  for (; text.size() >= 4; text.remove_prefix(4)) {
    const std::uint32_t group = at(0) | at(1) | at(2) | at(3);
    if (group == no_digit) return false;
    *to++ = static_cast<char>(group >> 16);
    *to++ = static_cast<char>(group >> 8);
    *to++ = static_cast<char>(group);
  }
  if (rest == 0) return true;
  const std::uint32_t group = at(0) | at(1) | (rest == 3 ? at(2) : 0);
  to[0] = static_cast<char>(group >> 16);
  if (rest == 3) to[1] = static_cast<char>(group >> 8);
  return group != no_digit;
}

bool decode_in_form(std::string_view text, std::string& bytes, Base64 form) {
  if (form == Base64::standard) return text.size() % 4 == 0 && !text.ends_with("===") && decode_digits(text, bytes);
  std::string digits(text);
  std::replace(digits.begin(), digits.end(), '-', '+');
  std::replace(digits.begin(), digits.end(), '_', '/');
  if (form == Base64::lenient) std::erase_if(digits, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
  if (!decode_digits(digits, bytes)) return false;
  if (form == Base64::canonical) return base64_encode(bytes) == digits;
  return form != Base64::url || base64_url_encode(bytes) == text;
}

}  // namespace

void append_base64(std::string& out, std::string_view bytes) {
  const std::size_t start = out.size();
  out.resize(start + (bytes.size() + 2) / 3 * 4);
  char* to = out.data() + start;
  const auto* from = reinterpret_cast<const unsigned char*>(bytes.data());
  std::size_t left = bytes.size();
  for (; left >= 3; left -= 3, from += 3, to += 4) {
    const std::uint32_t group = (std::uint32_t{from[0]} << 16) | (std::uint32_t{from[1]} << 8) | from[2];
    std::memcpy(to, &digit_pairs[2 * (group >> 12)], 2);
    std::memcpy(to + 2, &digit_pairs[2 * (group & 4095)], 2);
  }
  if (left == 0) return;
  const std::uint32_t group = (std::uint32_t{from[0]} << 16) | (left == 2 ? std::uint32_t{from[1]} << 8 : 0);
  to[0] = base64_digits[group >> 18];
  to[1] = base64_digits[(group >> 12) & 63];
  to[2] = left == 2 ? base64_digits[(group >> 6) & 63] : '=';
  to[3] = '=';
}

std::string base64_encode(std::string_view bytes) {
  std::string text;
  append_base64(text, bytes);
  return text;
}

std::string base64_url_encode(std::string_view bytes) {
  std::string text = base64_encode(bytes);
  while (text.ends_with('=')) text.pop_back();
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  return text;
}

bool base64_decode(std::string_view text, std::string& bytes, Base64 form) {
  if (decode_in_form(text, bytes, form)) return true;
  bytes.clear();
  return false;
}

std::optional<std::string> base64_decoded(std::string_view text, Base64 form) {
  std::string bytes;
  if (!decode_in_form(text, bytes, form)) return std::nullopt;
  return bytes;
}

std::optional<std::size_t> base64_fault(std::string_view text, bool url) {
  const auto is_line_end = [&](std::size_t at) { return at < text.size() && (text[at] == '\n' || text[at] == '\r'); };
  std::size_t in_group = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (is_line_end(i)) continue;
    if (std::isalnum(static_cast<unsigned char>(c)) || c == (url ? '-' : '+') || c == (url ? '_' : '/')) {
      in_group = (in_group + 1) % 4;
      continue;
    }
    if (c != '=' || url || in_group < 2) return i;
    ++i;
    if (in_group == 2) {
      while (is_line_end(i)) ++i;
      if (i == text.size()) return i;
      if (text[i] != '=') return i - 1;
      ++i;
    }
    while (is_line_end(i)) ++i;
    return i < text.size() ? std::optional(i) : std::nullopt;
  }
  if (in_group == 0 || (url && in_group > 1)) return std::nullopt;
  return text.size() - in_group;
}

}  // namespace skidpad::runtime
