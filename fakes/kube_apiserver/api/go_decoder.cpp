#include "fakes/kube_apiserver/api/go_decoder.hpp"

#include <charconv>
#include <cmath>

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

bool is_json_blank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }
bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// One byte as Go quotes it: those beyond ASCII are taken for characters of Latin-1.
std::string quoted_byte(char byte) {
  const auto code = static_cast<unsigned char>(byte);
  if (byte == '\'') return R"('\'')";
  if (byte == '"') return "'\"'";
  if (byte == '\\') return R"('\\')";
  static const std::map<char, const char*> names = {{'\a', "\\a"}, {'\b', "\\b"}, {'\f', "\\f"}, {'\n', "\\n"},
                                                    {'\r', "\\r"}, {'\t', "\\t"}, {'\v', "\\v"}};
  if (const auto name = names.find(byte); name != names.end()) return "'" + std::string(name->second) + "'";
  char escaped[8];
  if (code < 0x20 || code == 0x7f) {
    std::snprintf(escaped, sizeof escaped, "\\x%02x", code);
    return "'" + std::string(escaped) + "'";
  }
  if (code < 0x80) return "'" + std::string(1, byte) + "'";
  if (code <= 0xa0 || code == 0xad) {
    std::snprintf(escaped, sizeof escaped, "\\u%04x", code);
    return "'" + std::string(escaped) + "'";
  }
  return "'" + std::string{static_cast<char>(0xc0 | code >> 6), static_cast<char>(0x80 | (code & 0x3f))} + "'";
}

/// Reads as far as the text is JSON. It appends a blank, because only then is a number at the end known to be complete.
class JsonScanner {
 public:
  explicit JsonScanner(std::string_view text) : text_(text) {}

  std::string problem() {
    const std::string_view lacks_end = "unexpected end of JSON input";
    for (bool done = false; !done;) {
      const char c = next_solid();
      if (at_ >= text_.size()) return std::string(lacks_end);
      if (!value(c)) return complaint(lacks_end);
      for (;;) {  // after a value
        if (open_.empty()) {
          done = true;
          break;
        }
        const char after = next_solid();
        if (at_ >= text_.size()) return std::string(lacks_end);
        ++at_;
        const bool in_object = open_.back() == '}';
        if (after == open_.back()) {
          open_.pop_back();
          continue;
        }
        if (after != ',') return refuse(after, in_object ? "after object key:value pair" : "after array element");
        if (in_object && !key()) return complaint(lacks_end);
        break;
      }
    }
    const char rest = next_solid();
    return at_ >= text_.size() ? "" : refuse(rest, "after top-level value");
  }

 private:
  char byte(std::size_t at) const { return at < text_.size() ? text_[at] : ' '; }
  char next_solid() {
    while (at_ < text_.size() && is_json_blank(text_[at_])) ++at_;
    return byte(at_);
  }
  static std::string refuse(char c, const std::string& where) { return "invalid character " + quoted_byte(c) + " " + where; }
  bool fail(char c, const std::string& where) {
    complaint_ = refuse(c, where);
    return false;
  }
  std::string complaint(std::string_view otherwise) const { return complaint_.empty() ? std::string(otherwise) : complaint_; }

  /// Reads a value. For a non-empty object or array, reads only up to its first inner value.
  bool value(char c) {
    constexpr std::size_t depth_max = 10000;
    while (c == '{' || c == '[') {
      ++at_;
      open_ += c == '{' ? '}' : ']';
      if (open_.size() > depth_max) {
        complaint_ = "invalid character " + quoted_byte(c) + " exceeded max depth";
        return false;
      }
      const char first = next_solid();
      if (at_ >= text_.size()) return false;
      if (first == open_.back()) {
        ++at_;
        open_.pop_back();
        return true;
      }
      if (c == '{' && !key()) return false;
      c = next_solid();
      if (at_ >= text_.size()) return false;
    }
    if (c == '"') return string();
    if (c == '-' || is_digit(c)) return number();
    for (const std::string_view word : {"true", "false", "null"}) {
      if (c == word[0]) return literal(word);
    }
    return fail(c, "looking for beginning of value");
  }

  bool key() {
    const char c = next_solid();
    if (at_ >= text_.size()) return false;
    if (c != '"') return fail(c, "looking for beginning of object key string");
    if (!string()) return false;
    const char colon = next_solid();
    if (at_ >= text_.size()) return false;
    ++at_;
    return colon == ':' || fail(colon, "after object key");
  }

  bool string() {
    for (++at_; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == '"') {
        ++at_;
        return true;
      }
      if (static_cast<unsigned char>(c) < 0x20) return fail(c, "in string literal");
      if (c != '\\') continue;
      const char escape = byte(++at_);
      if (at_ >= text_.size()) return fail(escape, "in string escape code");
      if (std::string_view("bfnrt\\/\"u").find(escape) == std::string_view::npos) return fail(escape, "in string escape code");
      for (int i = 0; escape == 'u' && i < 4; ++i) {
        if (!std::isxdigit(static_cast<unsigned char>(byte(++at_)))) return fail(byte(at_), "in \\u hexadecimal character escape");
      }
    }
    return false;
  }

  bool digits(const char* where) {
    if (!is_digit(byte(at_))) return fail(byte(at_), where);
    while (is_digit(byte(at_))) ++at_;
    return true;
  }

  bool number() {
    if (text_[at_] == '-') ++at_;
    if (byte(at_) == '0') {
      ++at_;
    } else if (!digits("in numeric literal")) {
      return false;
    }
    if (byte(at_) == '.') {
      ++at_;
      if (!digits("after decimal point in numeric literal")) return false;
    }
    if (byte(at_) != 'e' && byte(at_) != 'E') return true;
    ++at_;
    if (byte(at_) == '+' || byte(at_) == '-') ++at_;
    return digits("in exponent of numeric literal");
  }

  bool literal(std::string_view word) {
    for (const char wanted : word) {
      if (byte(at_) != wanted) return fail(byte(at_), "in literal " + std::string(word) + " (expecting " + quoted_byte(wanted) + ")");
      ++at_;
    }
    return true;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::string open_;  ///< what closes the values that are open, the innermost last
  std::string complaint_;
};

std::string_view after_package(std::string_view name) { return name.substr(name.rfind('.') + 1); }

/// "v1.Container" of core.v1.Container.
std::string struct_name(const Type& type) { return type.id.substr(type.id.find('.') + 1); }

/// The type as Go prints it, unless a field has its own name for the type.
std::string go_name_of(const Type& type) {
  switch (type.shape) {
    case Shape::text: return "string";
    case Shape::boolean: return "bool";
    case Shape::int32: return "int32";
    case Shape::int64: return "int64";
    case Shape::number: return "float64";
    case Shape::bytes: return "[]uint8";
    case Shape::list: return "[]" + go_name_of(*type.element);
    case Shape::map: return "map[string]" + go_name_of(*type.element);
    case Shape::object: return struct_name(type);
    case Shape::time: return "v1.Time";
    case Shape::micro_time: return "v1.MicroTime";
    case Shape::duration: return "v1.Duration";
    case Shape::quantity: return "resource.Quantity";
    case Shape::int_or_string: return "intstr.IntOrString";
    case Shape::any: return "interface {}";
  }
  return "";
}

/// "[]v1.Capability" -> "v1.Capability". For a named list type, the element type's usual name.
std::string element_name(const Type& type, const std::string& go_name) {
  if (go_name.compare(0, 2, "[]") == 0) return go_name.substr(2);
  if (go_name.compare(0, 4, "map[") == 0) return go_name.substr(go_name.find(']') + 1);
  return go_name_of(*type.element);
}

/// Checks valid JSON against a type. An error in a value with its own decoder (times, quantities) ends the check at once. Of all other
/// errors, the first is reported at the end.
class TypeReader {
 public:
  explicit TypeReader(std::string_view text) : text_(text) {}
  std::string problem(const Type& type) { return value_problem(type, go_name_of(type)); }
  std::string value_problem(const Type& type, const std::string& go_name) {
    const bool whole = value(type, go_name);
    return whole ? saved_ : hard_;
  }

 private:
  char next_solid() {
    while (at_ < text_.size() && is_json_blank(text_[at_])) ++at_;
    return at_ < text_.size() ? text_[at_] : ' ';
  }

  /// Consumes the next value and returns its text.
  std::string_view skip() {
    next_solid();
    const std::size_t start = at_;
    std::size_t depth = 0;
    for (; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == '"') {
        while (++at_ < text_.size() && text_[at_] != '"') at_ += text_[at_] == '\\' ? 1 : 0;
      } else if (c == '{' || c == '[') {
        ++depth;
      } else if (depth == 0 && (c == ',' || is_json_blank(c))) {
        break;
      } else if (c == '}' || c == ']') {
        if (depth == 0) break;
        --depth;
      }
      if (depth == 0 && (c == '"' || c == '}' || c == ']')) {
        ++at_;
        break;
      }
    }
    return text_.substr(start, at_ - start);
  }

  static std::string kind_of(std::string_view value) {
    switch (value[0]) {
      case '{': return "object";
      case '[': return "array";
      case '"': return "string";
      case 't':
      case 'f': return "bool";
      default: return "number";
    }
  }

  std::string mismatch(const std::string& kind, const std::string& go_name) const {
    const std::string into = path_.empty() ? "value" : "struct field " + structure_ + "." + path_;
    return "json: cannot unmarshal " + kind + " into Go " + into + " of type " + go_name;
  }

  void note(const std::string& problem) {
    if (saved_.empty()) saved_ = problem;
  }

  bool refuse(const std::string& problem) {
    hard_ = problem;
    return problem.empty();
  }

  static std::string text_of(std::string_view value) {
    const Json parsed = Json::parse(value, nullptr, false);
    return parsed.is_string() ? parsed.get<std::string>() : "";
  }

  static bool is_integer(std::string_view value, Shape shape) {
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
    return error == std::errc() && end == value.data() + value.size() &&
           (shape == Shape::int64 || (number >= INT32_MIN && number <= INT32_MAX));
  }

  /// Types with their own decoder.
  bool reads_itself(const Type& type, std::string_view value) {
    const std::string kind = kind_of(value);
    if (type.shape == Shape::any || value == "null") return true;
    if (type.shape == Shape::int_or_string) {
      if (kind == "string" || is_integer(value, Shape::int32)) return true;
      return refuse(mismatch(kind == "number" ? "number " + std::string(value) : kind, "int32"));
    }
    if (type.shape == Shape::quantity) {
      std::string text(value);
      if (kind == "string") text = text.substr(1, text.size() - 2);
      try {
        (void)canonical_quantity(text);
      } catch (const DecodeError& error) {
        return refuse(error.what());
      }
      return true;
    }
    if (kind != "string") return refuse(mismatch(kind, "string"));
    const std::string text = text_of(value);
    if (type.shape == Shape::time) return refuse(time_problem(text, 0));
    if (type.shape == Shape::micro_time) return refuse(time_problem(text, 6));
    Json duration = text;
    try {
      canonicalise(duration, type, nullptr);
    } catch (const DecodeError& error) {
      return refuse(error.what());
    }
    return true;
  }

  void scalar(const Type& type, const std::string& go_name, std::string_view value) {
    const std::string kind = kind_of(value);
    const bool integer = type.shape == Shape::int32 || type.shape == Shape::int64;
    if (integer && kind == "number") {
      if (!is_integer(value, type.shape)) note(mismatch("number " + std::string(value), go_name));
    } else if (type.shape == Shape::bytes && kind == "string") {
      if (const auto fault = runtime::base64_fault(text_of(value), false)) {
        note("illegal base64 data at input byte " + std::to_string(*fault));
      }
    } else {
      const bool fits = (type.shape == Shape::text && kind == "string") || (type.shape == Shape::boolean && kind == "bool") ||
                        (type.shape == Shape::number && kind == "number") || (type.shape == Shape::bytes && kind == "array");
      if (!fits) note(mismatch(kind, go_name));
    }
  }

  bool value(const Type& type, const std::string& go_name) {
    const char first = next_solid();
    const bool composite = type.shape == Shape::object || type.shape == Shape::map || type.shape == Shape::list;
    const bool itself = type.shape == Shape::any || type.shape == Shape::time || type.shape == Shape::micro_time ||
                        type.shape == Shape::duration || type.shape == Shape::quantity || type.shape == Shape::int_or_string;
    if (itself) return reads_itself(type, skip());
    if (first == 'n') {
      skip();
      return true;
    }
    if (first == '{' && (type.shape == Shape::object || type.shape == Shape::map)) return members(type, go_name);
    if (first == '[' && type.shape == Shape::list) return elements(type, go_name);
    if (first == '[' && type.shape == Shape::bytes) return octets();
    const std::string_view text = skip();
    if (composite) {
      note(mismatch(kind_of(text), go_name));
    } else {
      scalar(type, go_name, text);
    }
    return true;
  }

  /// Bytes can also be written as a list of numbers.
  bool octets() {
    ++at_;
    while (next_solid() != ']') {
      if (text_[at_] == ',') ++at_;
      const std::string kind = kind_of(skip());
      if (kind != "number") note(mismatch(kind, "uint8"));
    }
    ++at_;
    return true;
  }

  /// An error inside the nested schema is reported as if it were at this field.
  bool nested_schema(const Type& type) {
    const std::string_view text = skip();
    const std::string prefix = "json: cannot unmarshal ";
    Type list;
    list.shape = Shape::list;
    list.element = &type;
    if (text[0] != '{' && text[0] != '[') return true;
    const std::string problem =
        TypeReader(text).value_problem(text[0] == '{' ? type : list, text[0] == '{' ? "v1.JSONSchemaProps" : "[]v1.JSONSchemaProps");
    const std::size_t into = problem.find(" into Go ");
    const std::size_t of_type = problem.rfind(" of type ");
    if (problem.starts_with(prefix) && into != std::string::npos && of_type != std::string::npos) {
      return refuse(mismatch(problem.substr(prefix.size(), into - prefix.size()), problem.substr(of_type + 9)));
    }
    return refuse(problem);
  }

  bool elements(const Type& type, const std::string& go_name) {
    const std::string inner = element_name(type, go_name);
    ++at_;
    while (next_solid() != ']') {
      if (text_[at_] == ',') ++at_;
      if (!value(*type.element, inner)) return false;
    }
    ++at_;
    return true;
  }

  bool members(const Type& type, const std::string& go_name) {
    const std::string outer_structure = structure_;
    const std::size_t outer_path = path_.size();
    ++at_;
    while (next_solid() != '}') {
      if (text_[at_] == ',') ++at_;
      const std::string key = text_of(skip());
      next_solid();
      ++at_;  // the colon
      if (type.shape == Shape::map) {
        if (!value(*type.element, element_name(type, go_name))) return false;
        continue;
      }
      const Field* field = type.field(key);
      if (field == nullptr) {
        skip();
        continue;
      }
      structure_ = go_name.compare(0, 8, "struct {") == 0 ? "" : after_package(go_name);
      path_ += (outer_path == 0 ? "" : ".") + key;
      if (is_nested_schema(type, key)) {
        if (!nested_schema(type)) return false;
      } else if (!value(*field->type, field->go_type.empty() ? go_name_of(*field->type) : field->go_type)) return false;
      path_.resize(outer_path);
      structure_ = outer_structure;
    }
    ++at_;
    return true;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::string structure_;  ///< the innermost struct, and the path of the field in it from the outermost
  std::string path_;
  std::string saved_;
  std::string hard_;
};

std::string kind_of_value(const Json& value) {
  if (value.is_object()) return "map";
  if (value.is_array()) return "slice";
  if (value.is_string()) return "string";
  if (value.is_boolean()) return "bool";
  return value.is_number_float() ? "float64" : "int64";
}

std::string scalar_problem(const Json& value, const Type& type, const std::string& go_name) {
  const std::string own = kind_of_value(value);
  const std::string wanted = go_name_of(type);
  const bool integer = wanted == "int32" || wanted == "int64";
  if (own == wanted || (own == "int64" && (integer || wanted == "float64"))) return "";
  if (own == "float64" && integer && value.get<double>() == std::trunc(value.get<double>())) return "";
  const bool close = (own == "int64" && wanted == "string") || (own == "float64" && integer);
  return close ? "cannot convert " + own + " to " + go_name : "unrecognized type: " + wanted;
}

std::string problem_of_value(const Json& value, const Type& type, const std::string& go_name) {
  if (value.is_null()) return "";
  switch (type.shape) {
    case Shape::text:
    case Shape::boolean:
    case Shape::int32:
    case Shape::int64:
    case Shape::number: return scalar_problem(value, type, go_name);
    case Shape::bytes:
    case Shape::list:
      if (type.shape == Shape::bytes && value.is_string()) {
        const auto fault = runtime::base64_fault(value.get_ref<const std::string&>(), false);
        return fault ? "error decoding from json: illegal base64 data at input byte " + std::to_string(*fault) : "";
      }
      if (!value.is_array()) return "cannot restore slice from " + kind_of_value(value);
      for (const Json& each : value) {
        if (type.element == nullptr) break;
        if (std::string problem = problem_of_value(each, *type.element, element_name(type, go_name)); !problem.empty()) return problem;
      }
      return "";
    case Shape::map:
      if (!value.is_object()) return "cannot restore map from " + kind_of_value(value);
      for (const Json& each : value) {
        if (std::string problem = problem_of_value(each, *type.element, element_name(type, go_name)); !problem.empty()) return problem;
      }
      return "";
    case Shape::object:
      if (!value.is_object()) return "cannot restore struct from: " + kind_of_value(value);
      for (const Field& field : type.fields) {
        const auto member = value.find(field.name);
        if (member == value.end()) continue;
        const std::string name = field.go_type.empty() ? go_name_of(*field.type) : field.go_type;
        if (std::string problem = problem_of_value(*member, *field.type, name); !problem.empty()) return problem;
      }
      return "";
    default: return TypeReader(value.dump(-1, ' ', false, Json::error_handler_t::replace)).problem(type);
  }
}

}  // namespace

std::string value_type_problem(const Json& value, const Type& type) { return problem_of_value(value, type, go_name_of(type)); }

std::string printed_value(const Json& value) {
  if (value.is_null()) return "<nil>";
  if (value.is_string()) return value.get<std::string>();
  if (!value.is_structured()) return value.dump();
  std::string text;
  for (const auto& [key, each] : value.items()) {
    if (!text.empty()) text += ' ';
    text += (value.is_object() ? key + ":" : "") + printed_value(each);
  }
  return (value.is_object() ? "map[" : "[") + text + "]";
}

Type local_struct(const std::string& name, std::initializer_list<std::pair<const char*, const char*>> fields) {
  Type made;
  made.id = "server." + name;
  made.shape = Shape::object;
  for (const auto& [field_name, type] : fields) {
    Field field;
    field.name = field_name;
    field.type = Schema::instance().find(type);
    made.fields.push_back(std::move(field));
  }
  for (std::size_t i = 0; i < made.fields.size(); ++i) made.field_by_name.emplace(made.fields[i].name, i);
  return made;
}

std::string json_object_problem(std::string_view text) {
  static const Type type = [] {
    Type map;
    map.shape = Shape::map;
    map.element = Schema::instance().find("a");
    return map;
  }();
  return json_type_problem(text, type);
}

std::string json_syntax_problem(std::string_view text) { return JsonScanner(text).problem(); }

std::string json_type_problem(std::string_view text, const Type& type) { return TypeReader(text).problem(type); }

/// As Go's package time quotes what it cannot read.
std::string quoted_for_time(std::string_view text) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string quoted = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80 || byte < ' ') {
      quoted += {'\\', 'x', digits[byte >> 4], digits[byte & 15]};
      continue;
    }
    if (c == '"' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + "\"";
}

std::string time_problem(std::string_view text, std::size_t decimals) {
  const std::string fraction = decimals == 0 ? "" : "." + std::string(decimals, '0');
  const std::string layout = "2006-01-02T15:04:05" + fraction + "Z07:00";
  const std::string start = "parsing time " + quoted_for_time(text);
  std::string_view rest = text;
  const auto cannot = [&](std::string_view part) {
    return start + " as " + in_quotes(layout) + ": cannot parse " + quoted_for_time(rest) + " as " + in_quotes(part);
  };
  const auto digits_at = [](std::string_view from, std::size_t count) {
    return from.size() >= count && from.substr(0, count).find_first_not_of("0123456789") == std::string_view::npos;
  };
  struct Part {
    std::string_view before;
    std::string_view name;
    std::size_t digits;
    int most;
    const char* unit;
  };
  const Part parts[] = {{"", "2006", 4, 9999, "year"}, {"-", "01", 2, 12, "month"},  {"-", "02", 2, 99, "day"},
                        {"T", "15", 2, 23, "hour"},    {":", "04", 2, 59, "minute"}, {":", "05", 2, 59, "second"}};
  int numbers[6] = {};
  for (std::size_t i = 0; i < 6; ++i) {
    const Part& part = parts[i];
    if (rest.substr(0, part.before.size()) != part.before) return cannot(part.before);
    rest.remove_prefix(part.before.size());
    const std::size_t digits = part.name == "15" && !digits_at(rest, 2) ? 1 : part.digits;  // the hour may be short
    if (!digits_at(rest, digits)) return cannot(part.name);
    std::from_chars(rest.data(), rest.data() + digits, numbers[i]);
    rest.remove_prefix(digits);
    if (numbers[i] > part.most || (part.name == "01" && numbers[i] == 0)) return start + ": " + part.unit + " out of range";
  }
  if (decimals > 0) {
    if (rest.substr(0, 1) != "." || !digits_at(rest.substr(1), decimals)) return cannot(fraction);
    rest.remove_prefix(decimals + 1);
  } else if (rest.size() > 1 && (rest[0] == '.' || rest[0] == ',') && is_digit(rest[1])) {
    rest.remove_prefix(std::min(rest.find_first_not_of("0123456789", 1), rest.size()));
  }
  if (rest.substr(0, 1) == "Z") {
    rest.remove_prefix(1);
  } else {
    const bool offset = rest.size() >= 6 && (rest[0] == '+' || rest[0] == '-') && digits_at(rest.substr(1), 2) && rest[3] == ':' &&
                        digits_at(rest.substr(4), 2);
    if (!offset) return cannot("Z07:00");
    rest.remove_prefix(6);
  }
  if (!rest.empty()) return start + ": extra text: " + quoted_for_time(rest);
  const bool leap = (numbers[0] % 4 == 0 && numbers[0] % 100 != 0) || numbers[0] % 400 == 0;
  const int days[] = {31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  return numbers[2] < 1 || numbers[2] > days[numbers[1] - 1] ? start + ": day out of range" : "";
}

std::string as_go_writes(const Json& value) {
  std::string text = runtime::json_text(value);
  if (text.find_first_of("<>&") == std::string::npos) return text;
  static const std::map<char, const char*> escaped = {{'<', "\\u003c"}, {'>', "\\u003e"}, {'&', "\\u0026"}};
  for (const char c : std::exchange(text, {})) {
    const auto found = escaped.find(c);
    found == escaped.end() ? text += c : text += found->second;
  }
  return text;
}

}  // namespace skidpad::fakes::kube_apiserver
