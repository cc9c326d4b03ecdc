#include "fakes/kube_apiserver/server/yaml_scalar.hpp"

#include <charconv>
#include <set>

#include "fakes/kube_apiserver/api/utf8.hpp"
#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

constexpr std::size_t folding_column = 80;  // lines are folded at the first space after this column

struct YamlCharacter {
  char32_t code;
  std::string_view bytes;
};

/// @param text  well-formed UTF-8
YamlCharacter yaml_character_at(std::string_view text, std::size_t at) {
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(text[i]); };
  const unsigned first = byte(at);
  const std::size_t length = first < 0x80 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
  char32_t code = length == 1 ? first : first & (0x7FU >> length);
  for (std::size_t i = 1; i < length; ++i) code = code << 6 | (byte(at + i) & 0x3FU);
  return {code, text.substr(at, length)};
}

/// Whether a character may appear outside double quotes. The library escapes all characters beyond the Basic Multilingual Plane.
bool is_yaml_printable(char32_t code) {
  if (code == 0x2028 || code == 0x2029 || code == 0xFEFF) return false;
  return code == '\n' || (code >= 0x20 && code <= 0x7E) || (code >= 0xA0 && code <= 0xD7FF) || (code >= 0xE000 && code <= 0xFFFD);
}

bool reads_as_number(std::string text) {
  if (text[0] != '.') std::erase(text, '_');
  const char* begin = text.data() + (text[0] == '+' || text[0] == '-' ? 1 : 0);
  const char* end = text.data() + text.size();
  if (begin == end || (*begin != '.' && (*begin < '0' || *begin > '9'))) return false;
  if (end - begin > 2 && *begin == '0') {
    const char letter = static_cast<char>(begin[1] | 0x20);
    if (const int base = letter == 'x' ? 16 : letter == 'o' ? 8 : letter == 'b' ? 2 : 0) {
      std::uint64_t whole = 0;
      const auto read = std::from_chars(begin + 2, end, whole, base);
      return read.ec == std::errc() && read.ptr == end;
    }
  }
  double number = 0;
  return std::from_chars(begin, end, number).ptr == end;
}

/// Whether a parser would read the unquoted text as a number, a timestamp, a boolean or null.
bool reads_as_other_type(std::string_view text) {
  static const std::set<std::string_view> words = {"y",    "Y",    "yes",   "Yes",   "YES",   "true",  "True",  "TRUE", "on",   "On",
                                                   "ON",   "n",    "N",     "no",    "No",    "NO",    "off",   "Off",  "OFF",  "null",
                                                   "Null", "NULL", "false", "False", "FALSE", "~",     ".nan",  ".NaN", ".NAN", ".inf",
                                                   ".Inf", ".INF", "+.inf", "+.Inf", "+.INF", "-.inf", "-.Inf", "-.INF"};
  if (text.empty() || words.contains(text)) return true;
  if (std::string_view("0123456789+-.").find(text[0]) == std::string_view::npos) return false;
  if (reads_as_number(std::string(text))) return true;
  constexpr std::size_t time_size_max = 64;
  static const std::string times(R"([-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?|)"  // 1:30, a base-60 number for old parsers
                                 R"(\d{4}-\d\d?-\d\d?([Tt]\d\d?:\d\d?:\d\d?(\.\d+)?(Z|[-+]\d\d:\d\d)| \d\d?:\d\d?:\d\d?(\.\d+)?)?)");
  return text.size() <= time_size_max && client::cel::is_full_match(std::string(text), times);
}

/// The styles that preserve the text. Double quotes always do.
struct YamlStyles {
  bool plain = true;
  bool single_quoted = true;
  bool block = true;
};

YamlStyles styles_for(std::string_view text) {
  YamlStyles styles;
  styles.plain = !text.starts_with("---") && !text.starts_with("...");
  char32_t before = 0;
  for (std::size_t at = 0; at < text.size();) {
    const YamlCharacter character = yaml_character_at(text, at);
    const char32_t code = character.code;
    const std::size_t next = at + character.bytes.size();
    const bool is_last = next == text.size();
    const bool ends_word = is_last || text[next] == ' ' || text[next] == '\t';
    if (at == 0) {
      constexpr std::string_view indicators = "#,[]{}&*!|>'\"%@`";
      if (indicators.find(text[0]) != std::string_view::npos || (ends_word && (code == '?' || code == ':' || code == '-'))) {
        styles.plain = false;
      }
    } else if ((code == ':' && ends_word) || (code == '#' && (before == ' ' || before == '\n'))) {
      styles.plain = false;
    }
    if (code == '\n' || (code == ' ' && (at == 0 || is_last))) styles.plain = false;
    if (code == ' ' && is_last) styles.block = false;
    if (code == ' ' && before == '\n') styles.single_quoted = false;
    if (!is_yaml_printable(code) || (code == '\n' && before == ' ')) return {false, false, false};
    before = code;
    at = next;
  }
  return styles;
}

std::string yaml_escape(char32_t code) {
  static const std::map<char32_t, const char*> names = {{0, "0"},     {7, "a"},    {8, "b"},      {9, "t"},     {10, "n"},
                                                        {11, "v"},    {12, "f"},   {13, "r"},     {27, "e"},    {'"', "\""},
                                                        {'\\', "\\"}, {0x85, "N"}, {0x2028, "L"}, {0x2029, "P"}};
  if (const auto name = names.find(code); name != names.end()) return std::string("\\") + name->second;
  char escaped[12];
  std::snprintf(escaped, sizeof escaped, code <= 0xFF ? "\\x%02X" : code <= 0xFFFF ? "\\u%04X" : "\\U%08X", static_cast<unsigned>(code));
  return escaped;
}

/// Writes in lines, and knows the column.
class YamlLineWriter {
 public:
  /// @param indent  of the lines after the first
  YamlLineWriter(std::string& out, std::size_t indent, YamlRole role) : out_(out), indent_(indent), may_fold_(role == YamlRole::value) {
    const std::size_t line = out.rfind('\n') == std::string::npos ? 0 : out.rfind('\n') + 1;
    for (std::size_t at = line; at < out.size(); ++at) column_ += (static_cast<unsigned char>(out[at]) & 0xC0) != 0x80 ? 1 : 0;
  }

  /// @param quote  ', " or none
  void write(std::string_view text, std::string_view quote) {
    const bool escapes = quote == "\"";
    put(quote);
    bool after_space = false;
    for (std::size_t at = 0; at < text.size();) {
      const YamlCharacter character = yaml_character_at(text, at);
      const std::size_t next = at + character.bytes.size();
      const bool is_space = character.code == ' ';
      const bool space_follows = next < text.size() && text[next] == ' ';
      if (is_space && may_fold_ && !after_space && column_ > folding_column && at > 0 && next < text.size() &&
          (escapes || !space_follows)) {
        out_ += "\n" + std::string(indent_, ' ');
        column_ = indent_;
        if (space_follows) put("\\");
      } else if (escapes &&
                 (character.code == '\n' || character.code == '"' || character.code == '\\' || !is_yaml_printable(character.code))) {
        put(yaml_escape(character.code));
      } else {
        put(character.bytes == quote ? "''" : character.bytes);
      }
      after_space = is_space;
      at = next;
    }
    put(quote);
  }

 private:
  /// ASCII, or one character.
  void put(std::string_view text) {
    out_ += text;
    column_ += text.empty() || static_cast<unsigned char>(text[0]) >= 0x80 ? text.empty() ? 0 : 1 : text.size();
  }

  std::string& out_;
  std::size_t indent_;
  bool may_fold_;
  std::size_t column_ = 0;
};

/// Writes a literal block. Its chomping indicator says what happens to the final line break.
void write_yaml_block(std::string& out, std::string_view text, std::size_t indent) {
  out += '|';
  if (text.front() == ' ' || text.front() == '\n') out += '2';
  if (text.back() != '\n') {
    out += '-';
  } else if (text.size() == 1 || text[text.size() - 2] == '\n') {
    out += '+';
  }
  out += '\n';
  bool starts_line = true;
  for (const char c : text) {
    if (starts_line && c != '\n') out.append(indent, ' ');
    out += c;
    starts_line = c == '\n';
  }
}

}  // namespace

void write_yaml_scalar(std::string& out, std::string_view text, std::size_t indent, YamlRole role) {
  const std::string sound = mended_utf8(text);
  const YamlStyles styles = styles_for(sound);
  constexpr std::size_t deeper = 2;
  if (sound.find('\n') != std::string::npos) {
    if (styles.block && role == YamlRole::value) {
      write_yaml_block(out, sound, indent + deeper);
    } else {
      YamlLineWriter(out, indent + deeper, role).write(sound, "\"");
    }
    return;
  }
  const bool needs_escapes = reads_as_other_type(sound) || (!styles.plain && !styles.single_quoted);
  YamlLineWriter(out, indent + deeper, role).write(sound, needs_escapes ? "\"" : styles.plain ? "" : "'");
}

}  // namespace skidpad::fakes::kube_apiserver
