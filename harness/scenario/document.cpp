#include "harness/scenario/document.hpp"

#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <array>
#include <sstream>

#include "harness/language/values.hpp"
#include "harness/runtime/assert.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/layout.hpp"

namespace skidpad::scenario {
namespace {

[[noreturn]] void refuse(Position position, std::string path, std::string what) {
  throw Refusal{Stage::text, position, path.empty() ? "document" : std::move(path), std::move(what)};
}

/// What pasted text has where a space is meant, or nothing.
struct Stray {
  std::string_view bytes;
  std::string_view meant;
};
constexpr std::array<Stray, 6> strays{{
    {"\t", " "},
    {"\xC2\xA0", " "},      // no-break space
    {"\xE2\x80\xAF", " "},  // narrow no-break space
    {"\xE2\x80\x8B", ""},   // zero-width space
    {"\xE2\x81\xA0", ""},   // word joiner
    {"\xEF\xBB\xBF", ""},   // byte order mark of a file that was appended to another
}};

/// Whether a tab at the begin of a line says how deep the line is, which readers see differently. Within brackets, in
/// blank lines and before comments depth does not count.
bool indents(std::string_view text, std::size_t tab, char last_before) {
  if (last_before == ',' || last_before == '[' || last_before == '{') return false;
  const std::size_t content = text.find_first_not_of(" \t", tab);
  return content != std::string_view::npos && std::string_view("\n#]}").find(text[content]) == std::string_view::npos;
}

/// Turns the parser's byte columns into characters, as editors count.
class Places {
 public:
  explicit Places(std::string_view text) : text_(text) {
    line_begins_.push_back(0);
    for (std::size_t at = 0; at < text.size(); ++at)
      if (text[at] == '\n') line_begins_.push_back(at + 1);
  }

  /// Whether the quote that opens a text here is closed at all; yaml-cpp lets the end of the file close it.
  bool quote_is_closed(const YAML::Mark& mark) const {
    if (mark.line < 0 || static_cast<std::size_t>(mark.line) >= line_begins_.size()) return true;
    std::size_t at = line_begins_[static_cast<std::size_t>(mark.line)] + static_cast<std::size_t>(std::max(mark.column, 0));
    if (at >= text_.size() || (text_[at] != '"' && text_[at] != '\'')) return true;  // a block scalar
    const char quote = text_[at];
    for (++at; at < text_.size(); ++at) {
      if (quote == '"' && text_[at] == '\\')
        ++at;
      else if (text_[at] == quote)
        return true;  // a doubled single quote also closes one text, and opens the next that must be closed
    }
    return false;
  }

  Position at(const YAML::Mark& mark) const {
    if (mark.line < 0 || mark.column < 0) return {};
    const auto line = std::min(static_cast<std::size_t>(mark.line), line_begins_.size() - 1);
    const std::size_t end = std::min(line_begins_[line] + static_cast<std::size_t>(mark.column), text_.size());
    // Marks come mostly in order: counting on from the last keeps a file of one long line from costing squares.
    if (line != counted_.line - 1 || end < counted_to_) {
      counted_ = {line + 1, 1};
      counted_to_ = line_begins_[line];
    }
    for (; counted_to_ < end; ++counted_to_)
      if ((static_cast<unsigned char>(text_[counted_to_]) & 0xC0) != 0x80) ++counted_.column;
    return counted_;
  }

 private:
  std::string_view text_;
  std::vector<std::size_t> line_begins_;
  mutable Position counted_;
  mutable std::size_t counted_to_ = 0;
};

/// Builds the tree from the parser's events. Throwing from here is what ends the parser on a document too deep or too
/// large: its recursion is one level per level of the document, and the event comes before the recursion.
class TreeBuilder : public YAML::EventHandler {
 public:
  TreeBuilder(const Places& places, const DocumentLimits& limits) : places_(places), limits_(limits) {}

  void OnDocumentStart(const YAML::Mark&) override {}
  void OnDocumentEnd() override {}
  void OnAnchor(const YAML::Mark& mark, const std::string&) override { refuse_anchor(mark); }
  void OnAlias(const YAML::Mark& mark, YAML::anchor_t) override {
    refuse(places_.at(mark), path(), "has an alias; expected the value itself, since there are no templates");
  }
  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    if (anchor != 0) refuse_anchor(mark);
    if (at_key()) refuse(places_.at(mark), path(), "has an empty key; expected a name");
    add(mark, Value::Kind::null);
  }
  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, const std::string& text) override {
    check(mark, tag, anchor);
    if (tag == "!" && !places_.quote_is_closed(mark))
      refuse(places_.at(mark), path(), "has no closing quote; expected one before the end of the file");
    if (at_key()) {
      set_key(mark, runtime::scalar_as_utf8(text));
      return;
    }
    Value& value = add(mark, Value::Kind::scalar);
    value.text = runtime::scalar_as_utf8(text);
    value.is_quoted = tag == "!";
  }
  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Value::Kind::list);
  }
  void OnSequenceEnd() override { close(); }
  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, YAML::EmitterStyle::value) override {
    open(mark, tag, anchor, Value::Kind::map);
  }
  void OnMapEnd() override { close(); }

  Value take() { return std::move(root_); }

 private:
  struct Open {
    Value* value;      // stays in place: only the innermost container grows
    std::string path;
    bool has_key;      // of a map: a key was read, its value is next
    std::string key;
    Position key_position;
  };

  [[noreturn]] void refuse_anchor(const YAML::Mark& mark) const {
    refuse(places_.at(mark), path(), "has an anchor; expected the value itself, since there are no templates");
  }

  void check(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor) const {
    if (anchor != 0) refuse_anchor(mark);
    if (!tag.empty() && tag != "?" && tag != "!") refuse(places_.at(mark), path(), "has a tag; expected a plain value");
  }

  bool at_key() const { return !open_.empty() && open_.back().value->kind == Value::Kind::map && !open_.back().has_key; }

  /// Of what is read next.
  std::string path() const {
    if (open_.empty()) return {};
    const Open& parent = open_.back();
    if (parent.value->kind == Value::Kind::list) return parent.path + "[" + std::to_string(parent.value->entries.size()) + "]";
    if (!parent.has_key) return parent.path;
    return parent.path + (parent.path.empty() ? "" : ".") + printable_key(parent.key);
  }

  void set_key(const YAML::Mark& mark, const std::string& key) {
    Open& map = open_.back();
    map.key_position = places_.at(mark);
    if (key.empty()) refuse(map.key_position, path(), "has an empty key; expected a name");
    for (const Entry& entry : map.value->entries) {
      if (entry.key != key) continue;
      map.has_key = true;
      map.key = key;
      refuse(map.key_position, path(),
             "is given twice, first on line " + std::to_string(entry.key_position.line) + "; expected each key once");
    }
    map.key = key;
    map.has_key = true;
  }

  static std::string printable_key(const std::string& key) {
    const bool plain = key.size() <= 60 && std::all_of(key.begin(), key.end(), [](char c) {
      return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
    });
    return plain ? key : language::in_quotes(key);
  }

  Value& add(const YAML::Mark& mark, Value::Kind kind) {
    if (++values_ > limits_.values_max)
      refuse(places_.at(mark), path(), "is one value too many; expected at most " + std::to_string(limits_.values_max));
    Value* value = &root_;
    if (!open_.empty()) {
      Open& parent = open_.back();
      Entry entry;
      if (parent.value->kind == Value::Kind::map) {
        entry.key = std::move(parent.key);
        entry.key_position = parent.key_position;
        parent.has_key = false;
      }
      value = &parent.value->entries.emplace_back(std::move(entry)).value;
    }
    value->kind = kind;
    value->position = places_.at(mark);
    // A value left out is marked at the next token, maybe lines below; its key is where a reader looks.
    if (kind == Value::Kind::null && !open_.empty() && open_.back().value->kind == Value::Kind::map) {
      const Position key = open_.back().value->entries.back().key_position;
      if (value->position.line != key.line) value->position = key;
    }
    return *value;
  }

  void open(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, Value::Kind kind) {
    check(mark, tag, anchor);
    if (at_key()) refuse(places_.at(mark), path(), "has a list or map as a key; expected a name");
    if (open_.size() >= limits_.depth_max)
      refuse(places_.at(mark), path(), "is nested too deep; expected at most " + std::to_string(limits_.depth_max) + " levels");
    std::string own_path = path();
    Value& value = add(mark, kind);
    open_.push_back(Open{&value, std::move(own_path), false, {}, {}});
  }

  void close() {
    ASSERT(!open_.empty());
    open_.pop_back();
  }

  const Places& places_;
  const DocumentLimits limits_;
  Value root_;
  std::vector<Open> open_;
  std::size_t values_ = 0;
};

/// Sees whether anything follows the first document; a last "---" with nothing below it is no document.
class SecondDocumentRefuser : public YAML::EventHandler {
 public:
  SecondDocumentRefuser(const Places& places, std::string_view kind) : places_(places), kind_(kind) {}
  void OnDocumentStart(const YAML::Mark& mark) override {
    if (mark.pos == begin_.pos) refuse_it();  // at a stray comma the parser finds one empty document after the other, without end
    begin_ = mark;
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark&, YAML::anchor_t) override {}
  void OnAlias(const YAML::Mark&, YAML::anchor_t) override { refuse_it(); }
  void OnScalar(const YAML::Mark&, const std::string&, YAML::anchor_t, const std::string&) override { refuse_it(); }
  void OnSequenceStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override { refuse_it(); }
  void OnSequenceEnd() override {}
  void OnMapStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override { refuse_it(); }
  void OnMapEnd() override {}

 private:
  [[noreturn]] void refuse_it() const { refuse(places_.at(begin_), "", "has a second document; expected one " + std::string(kind_) + " per file"); }

  const Places& places_;
  std::string_view kind_;
  YAML::Mark begin_ = YAML::Mark::null_mark();
};

}  // namespace

const Entry* Value::find(std::string_view key) const {
  for (const Entry& entry : entries)
    if (entry.key == key) return &entry;
  return nullptr;
}

Entry* Value::find(std::string_view key) {
  const auto found = std::find_if(entries.begin(), entries.end(), [key](const Entry& entry) { return entry.key == key; });
  return found == entries.end() ? nullptr : &*found;
}

std::string read_text(std::string_view bytes, const DocumentLimits& limits) {
  if (bytes.size() > limits.bytes_max)
    refuse({}, "", "has " + std::to_string(bytes.size()) + " bytes; expected at most " + std::to_string(limits.bytes_max));
  std::string raw(bytes);
  auto bad = runtime::make_plain_text(raw);
  if (!bad) bad = runtime::find_bad_utf8(raw);
  if (bad) refuse({bad->line, bad->column}, "", bad->what);

  std::string text;
  text.reserve(raw.size());
  Position position;
  bool in_indentation = true, in_comment = false, tab_seen = false;
  char last = '\n';  // that is neither space nor comment
  for (std::size_t at = 0; at < raw.size();) {
    const char byte = raw[at];
    const std::string_view character = std::string_view(raw).substr(at, runtime::utf8_length(raw, at));
    at += character.size();
    if (byte == '\n') {
      text += byte;
      position = {position.line + 1, 1};
      in_indentation = true;
      in_comment = tab_seen = false;
      continue;
    }
    const auto stray = std::find_if(strays.begin(), strays.end(), [&](const Stray& known) { return known.bytes == character; });
    if (byte == '\t' && in_indentation && !tab_seen) {  // the first tab of a line speaks for those behind it
      if (indents(raw, at - 1, last)) refuse(position, "", "is indented with a tab; expected spaces");
      tab_seen = true;
    }
    if (stray == strays.end() && (static_cast<unsigned char>(byte) < 0x20 || byte == 0x7f))
      refuse(position, "", "has the control character 0x" + runtime::to_hex(character) + "; expected text");
    if (byte == '%' && position.column == 1) refuse(position, "", "has a YAML directive; expected none");
    if (stray == strays.end() && byte != ' ') {
      in_comment = in_comment || (byte == '#' && (in_indentation || text.back() == ' '));
      if (!in_comment) last = byte;
      in_indentation = false;
    }
    text += stray == strays.end() ? character : stray->meant;
    ++position.column;
  }
  return text;
}

Value parse_document(std::string_view bytes, const DocumentLimits& limits) {
  const std::string text = read_text(bytes, limits);
  const Places places(text);
  TreeBuilder builder(places, limits);
  try {
    std::istringstream stream{text};
    YAML::Parser parser(stream);
    if (!parser.HandleNextDocument(builder)) refuse({}, "", "is empty; expected a " + std::string(limits.kind));
    SecondDocumentRefuser second(places, limits.kind);
    while (parser.HandleNextDocument(second)) continue;
  } catch (const YAML::Exception& error) {
    const Position gave_up = places.at(error.mark);
    if (auto trouble = find_layout_trouble(text, gave_up.line)) throw std::move(*trouble);
    refuse(gave_up, "", "is no YAML: " + error.msg + "; expected valid YAML");
  }
  return builder.take();
}

Position locate(const Value& document, std::string_view path) {
  const Value* value = &document;
  Position position = document.position;
  while (!path.empty()) {
    const Entry* next = nullptr;
    if (path.front() == '[') {
      const std::size_t end = path.find(']');
      ASSERT(end != std::string_view::npos);
      std::size_t index = 0;
      for (char c : path.substr(1, end - 1)) index = index * 10 + static_cast<std::size_t>(c - '0');
      path.remove_prefix(end + 1);
      if (value->kind == Value::Kind::list && index < value->entries.size()) next = &value->entries[index];
    } else {
      if (path.front() == '.') path.remove_prefix(1);
      const std::string_view key = path.substr(0, path.find_first_of(".["));
      path.remove_prefix(key.size());
      next = value->find(key);
    }
    if (next == nullptr) return position;
    value = &next->value;
    position = value->position;
  }
  return position;
}

PlainType plain_type(std::string_view text) {
  constexpr std::array<std::string_view, 4> nulls{"~", "null", "Null", "NULL"};
  constexpr std::array<std::string_view, 22> booleans{"true", "True", "TRUE", "false", "False", "FALSE", "yes", "Yes",
                                                      "YES",  "no",   "No",   "NO",    "on",    "On",    "ON",  "off",
                                                      "Off",  "OFF",  "y",    "Y",     "n",     "N"};
  if (text.empty() || std::find(nulls.begin(), nulls.end(), text) != nulls.end()) return PlainType::null;
  if (std::find(booleans.begin(), booleans.end(), text) != booleans.end()) return PlainType::boolean;
  // Numbers of YAML 1.1 and 1.2 together: signs, separators, 0x, 0o, octal, sexagesimal, floats, .inf and .nan.
  std::string_view rest = text;
  if (rest.front() == '+' || rest.front() == '-') rest.remove_prefix(1);
  if (rest == ".inf" || rest == ".Inf" || rest == ".INF" || rest == ".nan" || rest == ".NaN" || rest == ".NAN")
    return PlainType::number;
  if (rest.empty() || !((rest.front() >= '0' && rest.front() <= '9') || (rest.front() == '.' && rest.size() > 1)))
    return PlainType::text;
  const bool based = rest.starts_with("0x") || rest.starts_with("0o") || rest.starts_with("0b");
  const std::string_view allowed = based ? "0123456789abcdefABCDEF_" : "0123456789_.:eE+-";
  if (based) rest.remove_prefix(2);
  if (rest.empty() || rest.find_first_not_of(allowed) != std::string_view::npos) return PlainType::text;
  if (std::count(rest.begin(), rest.end(), '.') > 1) return PlainType::text;  // 3.5.4 is a version
  return PlainType::number;
}

}  // namespace skidpad::scenario
