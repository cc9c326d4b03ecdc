#include "harness/runtime/yaml.hpp"

#include <yaml-cpp/depthguard.h>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/yaml.h>

#include <cctype>
#include <charconv>

#include "harness/runtime/plain_text.hpp"

namespace skidpad::runtime {
namespace {

constexpr std::size_t depth_max = 200;
constexpr std::size_t values_max_default = 1'000'000;

/// Leaves by exception inside this file only: the recursion is deep and every level may fail.
struct Refused {
  YAML::Mark mark;
  std::string what;
};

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

class Converter {
 public:
  Converter(std::size_t values_max, std::vector<std::string>* doubled) : values_left_(values_max), doubled_(doubled) {}

  Json convert(const YAML::Node& node, std::size_t depth) {
    if (depth > depth_max) throw Refused{node.Mark(), "nested deeper than " + std::to_string(depth_max) + " levels"};
    if (values_left_-- == 0) throw Refused{node.Mark(), "too many values"};
    switch (node.Type()) {
      case YAML::NodeType::Undefined:
      case YAML::NodeType::Null: return nullptr;
      case YAML::NodeType::Scalar: return node.Tag() == "?" || node.Tag().empty() ? plain_scalar(node.Scalar()) : tagged(node);
      case YAML::NodeType::Sequence: {
        Json list = Json::array();
        for (const auto& item : node) list.push_back(convert(item, depth + 1));
        return list;
      }
      case YAML::NodeType::Map: return mapping(node, depth);
    }
    return nullptr;
  }

 private:
  static Json tagged(const YAML::Node& node) {
    const std::string& tag = node.Tag();
    if (tag == "tag:yaml.org,2002:int" || tag == "tag:yaml.org,2002:bool" || tag == "tag:yaml.org,2002:float") {
      return plain_scalar(node.Scalar());
    }
    return scalar_as_utf8(node.Scalar());
  }

  Json mapping(const YAML::Node& node, std::size_t depth) {
    Json object = Json::object();
    for (const auto& entry : node) {
      if (!entry.first.IsScalar()) throw Refused{entry.first.Mark(), "a mapping key must be text"};
      const std::string key = scalar_as_utf8(entry.first.Scalar());
      if (object.contains(key)) {
        const std::string what = "key \"" + key + "\" already set in map";
        if (doubled_ == nullptr) throw Refused{entry.first.Mark(), what};
        doubled_->push_back("line " + std::to_string(entry.first.Mark().line + 1) + ": " + what);
      }
      object[key] = convert(entry.second, depth + 1);
    }
    return object;
  }

  std::size_t values_left_;
  std::vector<std::string>* doubled_;
};

Error refused(const YAML::Mark& mark, const std::string& what) {
  // yaml-cpp counts lines from 0 and gives -1 where it does not know.
  const std::string line = mark.line < 0 ? "" : "line " + std::to_string(mark.line + 1) + ", column " + std::to_string(mark.column + 1) + ": ";
  return Error(ErrorCode::invalid, "yaml: " + line + what);
}

/// What a person does not see in the text, and yaml-cpp does not name: on the line where it gave up, or the one before.
std::optional<BadText> unseen_cause(std::string_view text, const YAML::Mark& mark) {
  constexpr std::string_view no_break_space = "\xC2\xA0";
  for (BadText bad; !text.empty() && static_cast<int>(bad.line) <= mark.line + 1; ++bad.line) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    if (static_cast<int>(bad.line) < mark.line) continue;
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

/// At a stray comma or question mark yaml-cpp finds one empty document after the other, without end: this looks whether it gets on.
class ProgressGuard final : public YAML::EventHandler {
 public:
  static void look_at(const std::string& text) {
    std::istringstream stream(text);
    YAML::Parser parser(stream);
    ProgressGuard guard;
    while (parser.HandleNextDocument(guard)) continue;
  }
  void OnDocumentStart(const YAML::Mark& mark) override {
    if (mark.pos == last_.pos) throw Refused{mark, "unexpected sign between documents"};
    last_ = mark;
  }
  void OnDocumentEnd() override {}
  void OnNull(const YAML::Mark&, YAML::anchor_t) override {}
  void OnAlias(const YAML::Mark&, YAML::anchor_t) override {}
  void OnScalar(const YAML::Mark&, const std::string&, YAML::anchor_t, const std::string&) override {}
  void OnSequenceStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override {}
  void OnSequenceEnd() override {}
  void OnMapStart(const YAML::Mark&, const std::string&, YAML::anchor_t, YAML::EmitterStyle::value) override {}
  void OnMapEnd() override {}

 private:
  YAML::Mark last_ = YAML::Mark::null_mark();
};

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
  std::string text(bytes);
  auto bad = make_plain_text(text);
  if (!bad) bad = find_bad_utf8(text);  // which yaml-cpp would replace without a word
  if (bad) return Error(ErrorCode::invalid, "yaml: " + to_text(*bad));
  if (const auto zero = find_zero_byte(text)) return Error(ErrorCode::invalid, "yaml: " + to_text(*zero));  // which yaml-cpp takes for the start of an escape
  if (text.size() != bytes.size() && is_json(text)) return documents;
  try {
    // Only aliases make more values than bytes: a bomb of them is refused long before the bound that holds for large documents.
    Converter converter(std::min(values_max, 10'000 + 20 * text.size()), doubled);
    if (text.find_first_of(",?") != std::string::npos) ProgressGuard::look_at(text);
    for (const YAML::Node& node : YAML::LoadAll(text)) {
      Json document = converter.convert(node, 0);
      if (!document.is_null()) documents.push_back(std::move(document));
    }
    return documents;
  } catch (const Refused& why) {
    return refused(why.mark, why.what);
  } catch (const YAML::DeepRecursion& why) {  // whose own text is "bad file"
    return refused(why.mark, "nested too deep");
  } catch (const YAML::Exception& why) {
    if (const auto cause = unseen_cause(text, why.mark)) return Error(ErrorCode::invalid, "yaml: " + to_text(*cause));
    return refused(why.mark, why.msg);
  }
}

Result<Json> only_one(std::vector<Json> documents) {
  if (documents.size() > 1) return Error(ErrorCode::invalid, "yaml: expected one document, found " + std::to_string(documents.size()));
  return documents.empty() ? Json(nullptr) : std::move(documents.front());
}

}  // namespace

Result<std::vector<Json>> parse_yaml_documents(std::string_view text, std::size_t values_max) { return read_documents(text, values_max, nullptr); }

std::string scalar_as_utf8(std::string_view scalar) {
  std::string text;
  text.reserve(scalar.size());
  for (std::size_t at = 0; at < scalar.size();) {
    const std::size_t length = utf8_length(scalar, at);
    if (length == 0) append_character(text, static_cast<unsigned char>(scalar[at]));
    else text += scalar.substr(at, length);
    at += std::max<std::size_t>(length, 1);
  }
  return text;
}

Result<Json> parse_yaml(std::string_view text, std::size_t values_max) {
  TRY(auto documents, read_documents(text, values_max, nullptr));
  return only_one(std::move(documents));
}

Result<Json> parse_yaml(std::string_view text, std::vector<std::string>& doubled) {
  TRY(auto documents, read_documents(text, values_max_default, &doubled));
  return only_one(std::move(documents));
}

}  // namespace skidpad::runtime
