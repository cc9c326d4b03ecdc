#include "harness/check/edn.hpp"

#include <algorithm>
#include <cstdint>

#include "harness/check/history_file_format.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::check {
namespace {

bool is_blank(char c) { return c == ' ' || c == '\n' || c == '\t' || c == '\r' || c == '\f' || c == ','; }
bool ends_word(char c) { return is_blank(c) || std::string_view("()[]{}\";").find(c) != std::string_view::npos; }
char closing_of(char open) { return open == '(' ? ')' : open == '[' ? ']' : '}'; }

}  // namespace

const EdnValue& EdnValue::at(std::string_view key) const {
  static const EdnValue nil;
  if (kind != Kind::map) return nil;
  for (std::size_t i = 0; i + 1 < items.size(); i += 2) {
    if (items[i].kind == Kind::word && items[i].text == key) return items[i + 1];
  }
  return nil;
}

std::string to_text(const EdnValue& value) {
  if (value.kind == EdnValue::Kind::nil) return "nil";
  if (value.kind == EdnValue::Kind::word) return value.text;
  std::string text = value.kind == EdnValue::Kind::map ? "{" : "[";
  for (const EdnValue& item : value.items) text += (text.size() > 1 ? " " : "") + to_text(item);
  return text + (value.kind == EdnValue::Kind::map ? "}" : "]");
}

void EdnReader::refuse(std::size_t line, const std::string& what) const {
  throw UsageError(file_ + ":" + std::to_string(line) + ": document: " + what);
}

/// Blanks and comments.
void EdnReader::skip_blanks() {
  while (at_ < text_.size()) {
    if (text_[at_] == ';' || text_.substr(at_).starts_with("//")) {
      at_ = std::min(text_.find('\n', at_), text_.size());
      continue;
    }
    if (!is_blank(text_[at_])) return;
    if (text_[at_] == '\n') ++line_;
    ++at_;
  }
}

bool EdnReader::next(EdnValue& value) {
  skip_blanks();
  if (at_ == text_.size()) return false;
  read(value, 0);
  return true;
}

bool EdnReader::next_inside_lists(EdnValue& value) {
  for (;;) {
    skip_blanks();
    if (at_ == text_.size()) {
      if (!closing_.empty()) refuse(line_, std::string("ends before its list does; expected ") + closing_.back());
      return false;
    }
    const char c = text_[at_];
    if (c == '[' || c == '(') {
      if (closing_.size() >= edn_depth_max) {
        refuse(line_, "is nested too deep; expected at most " + std::to_string(edn_depth_max) + " levels");
      }
      closing_ += closing_of(c);
    } else if (!closing_.empty() && c == closing_.back()) {
      closing_.pop_back();
    } else {
      read(value, closing_.size());
      return true;
    }
    ++at_;
  }
}

void EdnReader::read(EdnValue& value, std::size_t depth) {
  value = EdnValue{};
  value.line = line_;
  if (depth >= edn_depth_max) refuse(line_, "is nested too deep; expected at most " + std::to_string(edn_depth_max) + " levels");
  bool is_set = false;
  while (text_[at_] == '#' && !is_set) {  // a set, or a tag before its value
    is_set = text_.substr(at_).starts_with("#{");
    if (text_.substr(at_).starts_with("#_")) refuse(line_, "discards a value with #_; expected a history without it");
    ++at_;
    while (at_ < text_.size() && !ends_word(text_[at_])) ++at_;
    skip_blanks();
    if (at_ == text_.size()) refuse(value.line, "has a tag without a value");
  }
  const char c = text_[at_];
  if (c == '{' || c == '[' || c == '(') {
    ++at_;
    value.kind = c == '{' && !is_set ? EdnValue::Kind::map : EdnValue::Kind::list;
    read_items(value, closing_of(c), depth);
    return;
  }
  value.kind = EdnValue::Kind::word;
  if (c == '"') {
    ++at_;
    read_quoted(value.text);
    return;
  }
  if (ends_word(c)) refuse(line_, std::string("has a ") + c + " that nothing opened");
  const std::size_t begin = at_;
  while (at_ < text_.size() && !ends_word(text_[at_])) ++at_;
  value.text = text_.substr(begin, at_ - begin);
  if (value.text == "nil" || value.text == "null") value = EdnValue{.line = value.line};
  else if (value.text.starts_with(':')) value.text.erase(0, 1);
}

void EdnReader::read_items(EdnValue& value, char end, std::size_t depth) {
  const bool is_map = value.kind == EdnValue::Kind::map;
  for (;;) {
    skip_blanks();
    if (at_ == text_.size()) refuse(value.line, std::string("has a value that begins here and does not end; expected ") + end);
    if (text_[at_] == end) break;
    const bool is_key = is_map && value.items.size() % 2 == 0;
    const bool is_quoted = text_[at_] == '"';
    read(value.items.emplace_back(), depth + 1);
    if (!is_key || !is_quoted) continue;
    skip_blanks();
    if (at_ < text_.size() && text_[at_] == ':') ++at_;  // JSON's colon; that of an EDN keyword is dropped too
  }
  ++at_;
  if (is_map && value.items.size() % 2 != 0) refuse(value.line, "has a key without a value");
}

void EdnReader::read_quoted(std::string& text) {
  const std::size_t line = line_;
  for (; at_ < text_.size(); ++at_) {
    const char c = text_[at_];
    if (c == '"') {
      ++at_;
      return;
    }
    if (c == '\n') ++line_;
    if (c == '\\') read_escape(text);
    else text += c;
  }
  refuse(line, "has a text that begins here and does not end; expected \"");
}

/// Leaves the reader on the last character of the escape.
void EdnReader::read_escape(std::string& text) {
  if (++at_ == text_.size()) return;
  constexpr std::string_view letters = "ntrbf", meant = "\n\t\r\b\f";
  const char c = text_[at_];
  if (const std::size_t known = letters.find(c); known != std::string_view::npos) {
    text += meant[known];
  } else if (c == 'u') {
    std::uint32_t character = read_hexadecimal();
    if (character >= 0xD800 && character < 0xDC00 && text_.substr(at_ + 1).starts_with("\\u")) {
      at_ += 2;
      character = 0x10000 + ((character - 0xD800) << 10) + ((read_hexadecimal() - 0xDC00) & 0x3FF);
    }
    runtime::append_character(text, character);
  } else {
    text += c;
  }
}

std::uint32_t EdnReader::read_hexadecimal() {
  std::uint32_t value = 0;
  for (int digit = 0; digit < 4; ++digit) {
    const char c = at_ + 1 < text_.size() ? text_[at_ + 1] : '"';
    const std::size_t place = std::string_view("0123456789abcdef").find(static_cast<char>(c >= 'A' && c <= 'F' ? c + 32 : c));
    if (place == std::string_view::npos) refuse(line_, "has \\u without four digits after it");
    value = value << 4 | static_cast<std::uint32_t>(place);
    ++at_;
  }
  return value;
}

}  // namespace skidpad::check
