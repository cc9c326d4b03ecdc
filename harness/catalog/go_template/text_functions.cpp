// What sprig offered for texts when Rancher used it. Letters beyond ASCII keep their case.
#include <algorithm>

#include "harness/catalog/go_template/functions.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::catalog::go_template {
namespace {

constexpr std::string_view spaces = " \t\n\v\f\r";
constexpr std::string_view base32_letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

bool is_space(char c) { return spaces.find(c) != std::string_view::npos; }
char upper(char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; }
char lower(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

std::string trimmed(std::string_view text, std::string_view signs) {
  const std::size_t begin = std::min(text.find_first_not_of(signs), text.size());
  return std::string(text.substr(begin, text.find_last_not_of(signs) + 1 - begin));
}

std::string replaced_all(std::string_view text, std::string_view old, std::string_view fresh) {
  if (old.empty()) return std::string(text);
  std::string result;
  for (std::size_t next = 0; (next = text.find(old)) != text.npos; text.remove_prefix(next + old.size())) {
    result.append(text.substr(0, next)).append(fresh);
  }
  return result.append(text);
}

/// Maps each character with change(previous, current). The first character's predecessor is a space.
template <class Change>
std::string changed(std::string text, Change change) {
  char before = ' ';
  for (char& c : text) {
    const char now = c;
    c = change(before, now);
    before = now;
  }
  return text;
}

std::string repeated(const Arguments& arguments) {
  arguments.expect(2, 2);
  const std::int64_t count = arguments.integer(0);
  const std::string& text = arguments.text(1);
  if (count < 0 || static_cast<std::uint64_t>(count) * std::max<std::size_t>(1, text.size()) > length_max ||
      count > static_cast<std::int64_t>(length_max)) {
    arguments.refuse("would repeat a text " + std::to_string(count) + " times");
  }
  std::string result;
  for (std::int64_t left = count; left > 0; --left) result += text;
  return result;
}

std::string part(const Arguments& arguments) {
  arguments.expect(3, 3);
  const std::string& text = arguments.text(2);
  const std::int64_t begin = std::max<std::int64_t>(0, arguments.integer(0)), size = static_cast<std::int64_t>(text.size());
  const std::int64_t end = arguments.integer(0) >= 0 && arguments.integer(1) < 0 ? size : arguments.integer(1);
  if (begin > end || end > size) {
    arguments.refuse("takes characters " + std::to_string(begin) + " to " + std::to_string(end) + " of a text with " +
                     std::to_string(size));
  }
  return text.substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(end - begin));
}

/// As in goutils: at most `width` bytes, with "..." where something is left out.
std::string abbreviated(const std::string& text, std::int64_t offset, std::int64_t width) {
  const auto size = static_cast<std::int64_t>(text.size());
  if (size <= width) return text;
  offset = std::min({offset, size, size - std::min(size, width - 3)});
  const auto cut = [&](std::int64_t begin, std::int64_t length) {
    return text.substr(static_cast<std::size_t>(begin), static_cast<std::size_t>(length));
  };
  if (offset <= 4) return cut(0, width - 3) + "...";
  if (offset + width - 3 < size) return "..." + abbreviated(cut(offset, size - offset), 0, width - 3);
  return "..." + cut(size - (width - 3), width - 3);
}

std::string shortened(const Arguments& arguments, bool both) {
  arguments.expect(both ? 3 : 2, both ? 3 : 2);
  const std::int64_t left = both ? arguments.integer(0) : 0, width = arguments.integer(both ? 1 : 0);
  const std::string& text = arguments.text(both ? 2 : 1);
  return width < 4 || (left > 0 && width < 7) ? text : abbreviated(text, left, width);
}

/// Lines of at most `width` bytes, broken at spaces; longer words are cut only if `cuts`.
std::string wrapped(const std::string& text, std::int64_t width, const std::string& line_end, bool cuts) {
  const auto most = static_cast<std::size_t>(std::max<std::int64_t>(1, width));
  std::string result;
  std::size_t at = 0;
  while (text.size() - at > most) {
    if (text[at] == ' ') {
      ++at;
      continue;
    }
    std::size_t space = text.rfind(' ', at + most);
    const bool is_long_word = space == text.npos || space < at;
    if (is_long_word) space = cuts ? at + most : text.find(' ', at + most);
    if (space == text.npos) break;
    result.append(text, at, space - at).append(line_end);
    at = space + (is_long_word && cuts ? 0 : 1);
  }
  return result.append(text, at);
}

Value joined_with(const Arguments& arguments, const char* quote, bool escapes) {
  std::string result;
  for (const Value& value : arguments.all()) {
    const std::string text = value.is_nothing() ? "<nil>" : value.text();
    result += (result.empty() ? "" : " ") + (escapes ? quote_text(text) : quote + text + quote);
  }
  return result;
}

std::string to_base32(std::string_view bytes) {
  std::string text;
  std::uint64_t bits = 0;
  int count = 0;
  for (const char byte : bytes) {
    bits = (bits << 8U | static_cast<unsigned char>(byte)) & 0xFFFFFFU;
    for (count += 8; count >= 5; count -= 5) text += base32_letters[bits >> static_cast<unsigned>(count - 5) & 31U];
  }
  if (count > 0) text += base32_letters[bits << static_cast<unsigned>(5 - count) & 31U];
  return text + std::string((8 - text.size() % 8) % 8, '=');
}

Value from_base32(const Arguments& arguments) {
  arguments.expect(1, 1);
  std::string bytes;
  std::uint64_t bits = 0;
  int count = 0;
  const std::string text = replaced_all(replaced_all(arguments.text(0), "\n", ""), "=", "");
  for (const char c : text) {
    const std::size_t known = base32_letters.find(c);
    if (known == base32_letters.npos) arguments.refuse("takes base32, which \"" + arguments.text(0) + "\" is not");
    bits = (bits << 5U | known) & 0xFFFFU;
    count += 5;
    if (count >= 8) bytes += static_cast<char>(bits >> static_cast<unsigned>(count -= 8) & 0xFFU);
  }
  return bytes;
}

Value from_base64(const Arguments& arguments) {
  arguments.expect(1, 1);
  std::string bytes;
  if (!runtime::base64_decode(arguments.text(0), bytes)) arguments.refuse("takes base64, which \"" + arguments.text(0) + "\" is not");
  return bytes;
}

std::string initials_of(const std::string& text) {
  std::string initials;
  changed(text, [&](char before, char now) {
    if (is_space(before) && !is_space(now)) initials += now;
    return now;
  });
  return initials;
}

char swapped(char before, char now) { return upper(now) != now ? upper(now) : (static_cast<void>(before), lower(now)); }

/// A function of one text.
template <class Work>
Value of_text(const Arguments& arguments, Work work) {
  arguments.expect(1, 1);
  return Value(work(arguments.text(0)));
}
/// A function of two texts.
template <class Work>
Value of_texts(const Arguments& arguments, Work work) {
  arguments.expect(2, 2);
  return Value(work(arguments.text(0), arguments.text(1)));
}

using Text = const std::string&;

}  // namespace

const Functions& text_functions() {
  static const Functions all{
      {"hello", [](const Arguments& a) { return a.expect(0, 0), Value("Hello!"); }},
      {"trim", [](const Arguments& a) { return of_text(a, [](Text text) { return trimmed(text, spaces); }); }},
      {"upper",
       [](const Arguments& a) { return of_text(a, [](Text text) { return changed(text, [](char, char c) { return upper(c); }); }); }},
      {"lower",
       [](const Arguments& a) { return of_text(a, [](Text text) { return changed(text, [](char, char c) { return lower(c); }); }); }},
      {"title",
       [](const Arguments& a) {
    return of_text(a, [](Text text) { return changed(text, [](char before, char c) { return is_space(before) ? upper(c) : c; }); });
  }},
      {"untitle",
       [](const Arguments& a) {
    return of_text(a, [](Text text) { return changed(text, [](char before, char c) { return is_space(before) ? lower(c) : c; }); });
  }},
      {"swapcase", [](const Arguments& a) { return of_text(a, [](Text text) { return changed(text, swapped); }); }},
      {"nospace", [](const Arguments& a) { return of_text(a, [](std::string text) { return std::erase_if(text, is_space), text; }); }},
      {"initials", [](const Arguments& a) { return of_text(a, initials_of); }},
      {"sha256sum", [](const Arguments& a) { return of_text(a, [](Text text) { return runtime::to_hex(runtime::sha256(text)); }); }},
      {"b64enc", [](const Arguments& a) { return of_text(a, [](Text text) { return runtime::base64_encode(text); }); }},
      {"b64dec", from_base64},
      {"b32enc", [](const Arguments& a) { return of_text(a, to_base32); }},
      {"b32dec", from_base32},
      {"contains", [](const Arguments& a) { return of_texts(a, [](Text part, Text text) { return text.find(part) != text.npos; }); }},
      {"hasPrefix", [](const Arguments& a) { return of_texts(a, [](Text part, Text text) { return text.starts_with(part); }); }},
      {"hasSuffix", [](const Arguments& a) { return of_texts(a, [](Text part, Text text) { return text.ends_with(part); }); }},
      {"trimall", [](const Arguments& a) { return of_texts(a, [](Text signs, Text text) { return trimmed(text, signs); }); }},
      {"trimAll", [](const Arguments& a) { return of_texts(a, [](Text signs, Text text) { return trimmed(text, signs); }); }},
      {"trimPrefix",
       [](const Arguments& a) {
    return of_texts(a, [](Text part, Text text) { return text.starts_with(part) ? text.substr(part.size()) : text; });
  }},
      {"trimSuffix",
       [](const Arguments& a) {
    return of_texts(a, [](Text part, Text text) { return text.ends_with(part) ? text.substr(0, text.size() - part.size()) : text; });
  }},
      {"replace", [](const Arguments& a) { return a.expect(3, 3), Value(replaced_all(a.text(2), a.text(0), a.text(1))); }},
      {"repeat", [](const Arguments& a) { return Value(repeated(a)); }},
      {"substr", [](const Arguments& a) { return Value(part(a)); }},
      {"trunc",
       [](const Arguments& a) {
    return a.expect(2, 2), Value(a.text(1).substr(0, static_cast<std::size_t>(std::max<std::int64_t>(0, a.integer(0)))));
  }},
      {"abbrev", [](const Arguments& a) { return Value(shortened(a, false)); }},
      {"abbrevboth", [](const Arguments& a) { return Value(shortened(a, true)); }},
      {"wrap", [](const Arguments& a) { return a.expect(2, 2), Value(wrapped(a.text(1), a.integer(0), "\n", false)); }},
      {"wrapWith",
       [](const Arguments& a) {
    return a.expect(3, 3), Value(wrapped(a.text(2), a.integer(0), a.text(1).empty() ? "\n" : a.text(1), true));
  }},
      {"indent",
       [](const Arguments& a) {
    a.expect(2, 2);
    const std::string pad(static_cast<std::size_t>(std::clamp<std::int64_t>(a.integer(0), 0, 1000)), ' ');
    return Value(pad + replaced_all(a.text(1), "\n", "\n" + pad));
  }},
      {"plural", [](const Arguments& a) { return a.expect(3, 3), Value(a.integer(2) == 1 ? a.text(0) : a.text(1)); }},
      {"quote", [](const Arguments& a) { return joined_with(a, "\"", true); }},
      {"squote", [](const Arguments& a) { return joined_with(a, "'", false); }},
      {"cat", [](const Arguments& a) { return joined_with(a, "", false); }},
  };
  return all;
}

}  // namespace skidpad::catalog::go_template
