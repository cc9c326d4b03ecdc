#include "harness/runtime/yaml.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <cctype>
#include <charconv>

#include "harness/runtime/plain_text.hpp"
#include "harness/runtime/yaml_scalar.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::size_t values_max_default = 1'000'000;

Json plain_scalar(const std::string& text) {
  if (text.empty() || text == "~" || text == "null" || text == "Null" || text == "NULL") return nullptr;
  static const std::set<std::string, std::less<>> truths{"y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "true", "True", "TRUE"};
  static const std::set<std::string, std::less<>> lies{"n", "N", "no", "No", "NO", "off", "Off", "OFF", "false", "False", "FALSE"};
  if (truths.contains(text)) return true;
  if (lies.contains(text)) return false;
  const char first = text[0];
  if (std::isdigit(static_cast<unsigned char>(first)) == 0 && first != '-' && first != '+' && first != '.') return text;
  const char* begin = text.data() + (first == '+' ? 1 : 0);
  const char* end = text.data() + text.size();
  const bool negative = first == '-';
  const char* digits = begin + (negative ? 1 : 0);
  int base = 10;
  if (end - digits > 2 && digits[0] == '0' && (digits[1] == 'x' || digits[1] == 'o' || digits[1] == 'b')) {
    base = digits[1] == 'x' ? 16 : digits[1] == 'o' ? 8 : 2;
    digits += 2;
  } else if (end - digits > 1 && digits[0] == '0' && std::all_of(digits, end, [](char c) { return c >= '0' && c <= '7'; })) {
    base = 8;
  }
  std::uint64_t magnitude = 0;
  const auto whole = std::from_chars(digits, end, magnitude, base);
  if (whole.ec == std::errc() && whole.ptr == end) {
    if (!negative) return magnitude;
    if (magnitude <= static_cast<std::uint64_t>(INT64_MAX)) return -static_cast<std::int64_t>(magnitude);
  }
  if (base == 10) {
    double number = 0;
    const auto real = std::from_chars(begin, end, number);
    if (real.ec == std::errc() && real.ptr == end) return number;
  }
  return text;
}

Error yaml_error(const BadText& bad) { return Error(ErrorCode::invalid, "yaml: " + to_text(bad)); }

Json scalar_as_json(const YamlValue& scalar) {
  const std::string& tag = scalar.tag;
  const bool is_typed = tag.empty() ? !scalar.is_quoted : tag == "tag:yaml.org,2002:int" || tag == "tag:yaml.org,2002:bool" || tag == "tag:yaml.org,2002:float";
  return is_typed ? plain_scalar(scalar.text) : Json(scalar.text);
}

Result<Json> tree_as_json(const YamlValue& tree, std::vector<std::string>* doubled) {
  if (!tree.is_list() && !tree.is_map()) return scalar_as_json(tree);
  Json json = tree.is_list() ? Json::array() : Json::object();
  for (const YamlEntry& entry : tree.entries) {
    if (tree.is_map() && json.contains(entry.key)) {
      const std::string what = "key \"" + entry.key + "\" already set in map";
      if (doubled == nullptr) return yaml_error({entry.key_position.line, entry.key_position.column, what});
      doubled->push_back("line " + std::to_string(entry.key_position.line) + ": " + what);
    }
    TRY(Json value, tree_as_json(entry.value, doubled));
    if (tree.is_list()) json.push_back(std::move(value));
    else json[entry.key] = std::move(value);
  }
  return json;
}

/// What a person does not see in the text, and yaml-cpp does not name: on the line where it gave up, or the one before.
std::optional<BadText> unseen_cause(std::string_view text, std::size_t error_line) {
  constexpr std::string_view no_break_space = "\xC2\xA0";
  for (BadText bad; !text.empty() && bad.line <= error_line; ++bad.line) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (bad.line + 1 < error_line) continue;
    const std::size_t content = std::min(line.find_first_not_of(" \t"), line.size());
    const std::size_t tab = line.substr(0, content).find('\t'), space = line.find(no_break_space);
    if (tab != std::string_view::npos && content < line.size() && line[content] != '#') {
      bad.column = tab + 1;
      bad.what = "is indented with a tab; expected spaces";
      return bad;
    }
    const bool is_after_key = space != std::string_view::npos && space > 0 && line.find_first_of(":-") == space - 1;
    if (is_after_key || space == content) {
      bad.column = space + 1;
      bad.what = "has a no-break space; expected an ordinary one";
      return bad;
    }
  }
  return std::nullopt;
}

Result<std::string> yaml_text_of(std::string_view bytes) {
  std::string text(bytes);
  auto bad = make_plain_text(text);
  if (!bad) bad = find_bad_utf8(text);   // which yaml-cpp would replace without a word
  if (!bad) bad = find_zero_byte(text);  // which yaml-cpp takes for the start of an escape
  if (bad) return yaml_error(*bad);
  boost::replace_all(text, "\n\xEF\xBB\xBF", "\n");  // the byte order marks of files that were joined
  return text;
}

/// Without empty documents.
Result<std::vector<YamlValue>> trees_of(const std::string& text, std::size_t values_max) {
  try {
    std::vector<YamlValue> trees = read_yaml_trees(text, values_max);
    std::erase_if(trees, [](const YamlValue& tree) { return !tree.is_list() && !tree.is_map() && scalar_as_json(tree).is_null(); });
    return trees;
  } catch (const YamlError& error) {
    const auto cause = error.cause == YamlError::Cause::syntax ? unseen_cause(text, error.position.line) : std::nullopt;
    return yaml_error(cause.value_or(BadText{error.position.line, error.position.column, error.what}));
  }
}

bool looks_like_json(std::string_view text) {
  const auto first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && (text[first] == '{' || text[first] == '[');
}

Result<std::vector<Json>> read_documents(std::string_view bytes, std::size_t values_max, std::vector<std::string>* doubled) {
  std::vector<Json> documents;
  const auto is_json = [&documents](std::string_view text) {
    if (!looks_like_json(text)) return false;
    auto json = parse_json(text);
    if (json) documents.push_back(std::move(json.value()));
    return json.has_value();  // flow-style YAML begins with a brace too, so what is no JSON gets its second chance below
  };
  if (is_json(bytes)) return documents;
  TRY(const std::string text, yaml_text_of(bytes));
  if (text.size() != bytes.size() && is_json(text)) return documents;
  TRY(const auto trees, trees_of(text, values_max));
  for (const YamlValue& tree : trees) {
    TRY(Json document, tree_as_json(tree, doubled));
    documents.push_back(std::move(document));
  }
  return documents;
}

template <typename Document>
Result<Document> only_one(std::vector<Document> documents) {
  if (documents.size() > 1) return Error(ErrorCode::invalid, "yaml: expected one document, found " + std::to_string(documents.size()));
  return documents.empty() ? Document() : std::move(documents.front());
}

}  // namespace

Result<std::vector<Json>> parse_yaml_documents(std::string_view text, std::size_t values_max) { return read_documents(text, values_max, nullptr); }

Result<Json> parse_yaml(std::string_view text, std::size_t values_max) {
  TRY(auto documents, read_documents(text, values_max, nullptr));
  return only_one(std::move(documents));
}

Result<Json> parse_yaml(std::string_view text, std::vector<std::string>& doubled) {
  TRY(auto documents, read_documents(text, values_max_default, &doubled));
  return only_one(std::move(documents));
}

Json yaml_scalar_as_json(const YamlValue& scalar) { return scalar_as_json(scalar); }

Result<std::vector<YamlValue>> parse_yaml_documents_as_written(std::string_view bytes, std::size_t values_max) {
  TRY(const std::string text, yaml_text_of(bytes));
  return trees_of(text, values_max);
}

Result<Json> yaml_as_json(const YamlValue& tree) { return tree_as_json(tree, nullptr); }

Result<YamlValue> parse_yaml_as_written(std::string_view bytes) {
  TRY(const std::string text, yaml_text_of(bytes));
  TRY(auto trees, trees_of(text, values_max_default));
  return only_one(std::move(trees));
}

}  // namespace skidpad::runtime
