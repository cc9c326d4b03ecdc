#include "harness/scenario/document.hpp"

#include <algorithm>
#include <array>

#include "harness/language/values.hpp"
#include "harness/runtime/assert.hpp"
#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/sha256.hpp"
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

/// Whether the quote that opens a text is closed at all; yaml-cpp lets the end of the file close it.
bool quote_is_closed(std::string_view source) {
  if (!source.starts_with('"') && !source.starts_with('\'')) return true;  // a block scalar
  for (std::size_t at = 1; at < source.size(); ++at) {
    if (source[at] == source[0]) return true;
    if (source[0] == '"' && source[at] == '\\') ++at;
  }
  return false;
}

std::string path_with_key(const std::string& path, const std::string& key) {
  const bool plain = key.size() <= 60 && std::all_of(key.begin(), key.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  });
  return path + (path.empty() ? "" : ".") + (plain ? key : language::in_quotes(key));
}

/// For a key, the path of its map.
std::string path_to_node(const runtime::YamlNode& node) {
  std::string path;
  for (const Value& parent : node.parents.first(node.parents.size() - (node.is_key ? 1 : 0)))
    path = parent.is_list() ? path + "[" + std::to_string(parent.entries.size() - 1) + "]" : path_with_key(path, parent.entries.back().key);
  return path;
}

[[noreturn]] void refuse_node(const runtime::YamlNode& node, std::string what) { refuse(node.value.position, path_to_node(node), std::move(what)); }

[[noreturn]] void refuse_second_document(Position position, const DocumentLimits& limits) {
  refuse(position, "", "has a second document; expected one " + std::string(limits.kind) + " per file");
}

/// Refuses what YAML allows and these documents do not.
class StrictYaml {
 public:
  explicit StrictYaml(const DocumentLimits& limits) : limits_(limits) {}

  void operator()(const runtime::YamlNode& node) {
    const Value& value = node.value;
    if (node.document_index > 0) {
      if (value.kind == Value::Kind::null) return;  // a last "---" with nothing below it is no document
      refuse_second_document(node.document_position, limits_);
    }
    if (node.has_anchor) refuse_node(node, "has an anchor; expected the value itself, since there are no templates");
    if (!value.tag.empty()) refuse_node(node, "has a tag; expected a plain value");
    if (value.is_quoted && !quote_is_closed(node.source)) refuse_node(node, "has no closing quote; expected one before the end of the file");
    if (node.is_key) return check_key(node);
    if ((value.is_list() || value.is_map()) && node.parents.size() >= depth_max_at(node))
      refuse_node(node, "is nested too deep; expected at most " + std::to_string(depth_max_at(node)) + " levels");
    if (++values_ > limits_.values_max) refuse_node(node, "is one value too many; expected at most " + std::to_string(limits_.values_max));
  }

 private:
  /// A Kubernetes object that is written out may hold the schema of a custom resource.
  std::size_t depth_max_at(const runtime::YamlNode& node) const {
    const auto leads_to_object = [](const Value& parent) { return parent.entries.back().key == "install" || parent.entries.back().key == "object"; };
    return std::ranges::any_of(node.parents, leads_to_object) ? 4 * limits_.depth_max : limits_.depth_max;
  }

  static void check_key(const runtime::YamlNode& node) {
    const Value& key = node.value;
    if (key.is_list() || key.is_map()) refuse_node(node, "has a list or map as a key; expected a name");
    if (key.text.empty()) refuse_node(node, "has an empty key; expected a name");
    if (const Entry* first = node.parents.back().find(key.text))
      refuse(key.position, path_with_key(path_to_node(node), key.text), "is given twice, first on line " + std::to_string(first->key_position.line) + "; expected each key once");
  }

  const DocumentLimits& limits_;
  std::size_t values_ = 0;
};

}  // namespace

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
  try {
    std::vector<Value> documents = runtime::read_yaml_trees(text, SIZE_MAX, StrictYaml(limits));
    if (documents.empty()) refuse({}, "", "is empty; expected a " + std::string(limits.kind));
    return std::move(documents.front());
  } catch (const runtime::YamlError& error) {
    if (error.cause == runtime::YamlError::Cause::stray_sign) refuse_second_document(error.position, limits);
    if (auto trouble = find_layout_trouble(text, error.position.line)) throw std::move(*trouble);
    refuse(error.position, "", "is not valid YAML: " + error.what + "; expected valid YAML");
  }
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
      const bool is_quoted = path.starts_with('"');  // a key that may hold dots
      const std::string_view key = is_quoted ? path.substr(1, path.find('"', 1) - 1) : path.substr(0, path.find_first_of(".["));
      path.remove_prefix(std::min(path.size(), key.size() + (is_quoted ? 2 : 0)));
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
