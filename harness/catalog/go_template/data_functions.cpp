// What sprig offered for numbers, lists, dicts and paths when Rancher used it, and Rancher's splitPreserveQuotes.
#include <algorithm>
#include <charconv>
#include <filesystem>

#include "harness/catalog/go_template/functions.hpp"
#include "harness/runtime/plain_text.hpp"

namespace skidpad::catalog::go_template {
namespace {

/// The longest list that a template can generate by counting.
constexpr std::int64_t count_max = 10'000;

template <class Number>
Number number_in(const std::string& text) {
  Number number{};
  const char* begin = text.data() + (text.starts_with('+') ? 1 : 0);
  const auto read = std::from_chars(begin, text.data() + text.size(), number);
  return read.ec == std::errc() && read.ptr == text.data() + text.size() ? number : Number{};
}

/// 0 for a value that is not a number.
std::int64_t to_integer(const Value& value) {
  if (const std::string* text = value.as<std::string>()) return number_in<std::int64_t>(*text);
  if (const Integer* number = value.as<Integer>()) return number->number;
  if (const bool* truth = value.as<bool>()) return *truth ? 1 : 0;
  const double* real = value.as<double>();
  return real != nullptr && *real > -9e18 && *real < 9e18 ? static_cast<std::int64_t>(*real) : 0;
}

double to_real(const Value& value) {
  if (const std::string* text = value.as<std::string>()) return number_in<double>(*text);
  const double* real = value.as<double>();
  return real != nullptr ? *real : static_cast<double>(to_integer(value));
}

/// Integers wrap around on overflow, as in Go.
template <class Work>
Value calculate(const Arguments& arguments, std::size_t least, std::size_t most, Work work) {
  arguments.expect(least, most);
  std::int64_t result = to_integer(arguments[0]);
  for (std::size_t at = 1; at < arguments.size(); ++at) result = work(result, to_integer(arguments[at]));
  return int64_value(result);
}

std::int64_t wrapped_sum(std::int64_t one, std::int64_t other) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(one) + static_cast<std::uint64_t>(other));
}
std::int64_t wrapped_difference(std::int64_t one, std::int64_t other) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(one) - static_cast<std::uint64_t>(other));
}
std::int64_t wrapped_product(std::int64_t one, std::int64_t other) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(one) * static_cast<std::uint64_t>(other));
}

Value divide(const Arguments& arguments, bool rest) {
  return calculate(arguments, 2, 2, [&](std::int64_t one, std::int64_t other) {
    if (other == 0) arguments.refuse("divides by 0");
    if (other == -1) return rest ? 0 : wrapped_difference(0, one);
    return rest ? one % other : one / other;
  });
}

Value count_up(const Arguments& arguments, std::int64_t begin, std::int64_t end, std::int64_t step) {
  List list;
  list.element_type = "int";
  const bool moves = end < begin ? step < 0 : step > 0;
  for (std::int64_t at = begin; moves && (step > 0 ? at < end : at > end); at += step) {
    list.items.push_back(int_value(at));
    if (list.items.size() > static_cast<std::size_t>(count_max)) {
      arguments.refuse("makes a list of more than " + std::to_string(count_max) + " numbers");
    }
  }
  return list;
}

Value split(const Arguments& arguments) {
  arguments.expect(2, 2);
  const std::string& separator = arguments.text(0);
  std::string_view text = arguments.text(1);
  Map parts;
  parts.type = "map[string]string";
  const auto add = [&](std::string_view part) { parts.entries["_" + std::to_string(parts.entries.size())] = Value(std::string(part)); };
  if (separator.empty()) {
    for (std::size_t at = 0; at < text.size();) {
      const std::size_t length = std::max<std::size_t>(1, runtime::utf8_length(text, at));
      add(text.substr(at, length));
      at += length;
    }
    return parts;
  }
  for (std::size_t next = 0; (next = text.find(separator)) != text.npos; text.remove_prefix(next + separator.size())) {
    add(text.substr(0, next));
  }
  add(text);
  return parts;
}

Value join(const Arguments& arguments) {
  arguments.expect(2, 2);
  const List* list = arguments[1].list();
  if (list == nullptr || list->element_type != "string") arguments.refuse("takes a list of texts; got " + arguments[1].type());
  std::string text;
  for (const Value& item : list->items) text += (&item == list->items.data() ? "" : arguments.text(0)) + item.text();
  return text;
}

/// Splits at spaces outside of quotation marks, and keeps the marks. Reproduces the quirks of Rancher's function: two spaces give an empty
/// piece, and a trailing space stays in the last piece.
Value split_preserving_quotes(const Arguments& arguments) {
  arguments.expect(1, 1);
  const std::string& text = arguments.text(0);
  std::vector<std::string> pieces;
  std::string piece;
  bool in_quotes = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"' || c == '\'') in_quotes = !in_quotes;
    const bool is_last = at + 1 == text.size(), ends = std::string_view(" \t\n\v\f\r").find(c) != std::string_view::npos && !in_quotes;
    if (!ends || is_last) piece += c;
    if (ends || is_last) pieces.push_back(std::exchange(piece, ""));
  }
  return text_list(std::move(pieces));
}

Value dict(const Arguments& arguments) {
  Map map;
  for (std::size_t at = 0; at < arguments.size(); at += 2) {
    map.entries[arguments[at].text()] = at + 1 < arguments.size() ? Value(arguments[at + 1]) : Value("");
  }
  return map;
}

Value set(const Arguments& arguments) {
  arguments.expect(3, 3);
  // Printing a dict that contains itself would never end.
  if (arguments[2].map() != nullptr || arguments[2].list() != nullptr) {
    arguments.refuse("puts a dict or list into a dict; expected a text, number or truth");
  }
  arguments.map(0).entries[arguments.text(1)] = arguments[2];
  return arguments[0];
}

Value tuple(const Arguments& arguments) {
  List list;
  list.items = arguments.all();
  return list;
}

std::string kind_of(const Value& value) {
  if (value.list() != nullptr) return "slice";
  if (const Map* map = value.map()) return map->is_struct ? "struct" : "map";
  return value.is_nothing() ? "invalid" : value.type();
}

Value choose(const Arguments& arguments) {
  arguments.expect(1, 0);
  return arguments.size() > 1 && arguments[1].is_true() ? Value(arguments[1]) : Value(arguments[0]);
}

/// path.Clean
std::string clean_path(const std::string& path) {
  if (path.empty()) return ".";
  std::string clean = std::filesystem::path(path).lexically_normal().string();
  while (clean.starts_with("//")) clean.erase(0, 1);
  if (clean.size() > 1 && clean.ends_with('/')) clean.pop_back();
  return clean;
}

std::string last_part(std::string path) {
  if (path.empty()) return ".";
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  return path == "/" ? path : path.substr(path.rfind('/') + 1);
}

std::string extension(const std::string& path) {
  const std::string name = path.substr(path.rfind('/') + 1);
  const std::size_t dot = name.rfind('.');
  return dot == name.npos ? "" : name.substr(dot);
}

}  // namespace

const Functions& data_functions() {
  static const Functions all{
      {"atoi", [](const Arguments& a) { return a.expect(1, 1), int_value(number_in<std::int64_t>(a.text(0))); }},
      {"int", [](const Arguments& a) { return a.expect(1, 1), int_value(to_integer(a[0])); }},
      {"int64", [](const Arguments& a) { return a.expect(1, 1), int64_value(to_integer(a[0])); }},
      {"float64", [](const Arguments& a) { return a.expect(1, 1), Value(to_real(a[0])); }},
      {"add1", [](const Arguments& a) { return a.expect(1, 1), int64_value(wrapped_sum(to_integer(a[0]), 1)); }},
      {"add", [](const Arguments& a) { return a.size() == 0 ? int64_value(0) : calculate(a, 1, 0, wrapped_sum); }},
      {"sub", [](const Arguments& a) { return calculate(a, 2, 2, wrapped_difference); }},
      {"mul", [](const Arguments& a) { return calculate(a, 1, 0, wrapped_product); }},
      {"div", [](const Arguments& a) { return divide(a, false); }},
      {"mod", [](const Arguments& a) { return divide(a, true); }},
      {"max", [](const Arguments& a) { return calculate(a, 1, 0, [](auto one, auto other) { return std::max(one, other); }); }},
      {"biggest", [](const Arguments& a) { return calculate(a, 1, 0, [](auto one, auto other) { return std::max(one, other); }); }},
      {"min", [](const Arguments& a) { return calculate(a, 1, 0, [](auto one, auto other) { return std::min(one, other); }); }},
      {"until", [](const Arguments& a) { return a.expect(1, 1), count_up(a, 0, a.integer(0), a.integer(0) < 0 ? -1 : 1); }},
      {"untilStep", [](const Arguments& a) { return a.expect(3, 3), count_up(a, a.integer(0), a.integer(1), a.integer(2)); }},
      {"split", split},
      {"join", join},
      {"splitPreserveQuotes", split_preserving_quotes},
      {"default", choose},
      {"empty", [](const Arguments& a) { return a.expect(1, 1), Value(!a[0].is_true()); }},
      {"typeOf", [](const Arguments& a) { return a.expect(1, 1), Value(a[0].type()); }},
      {"typeIs", [](const Arguments& a) { return a.expect(2, 2), Value(a.text(0) == a[1].type()); }},
      {"typeIsLike", [](const Arguments& a) { return a.expect(2, 2), Value(a.text(0) == a[1].type()); }},
      {"kindOf", [](const Arguments& a) { return a.expect(1, 1), Value(kind_of(a[0])); }},
      {"kindIs", [](const Arguments& a) { return a.expect(2, 2), Value(a.text(0) == kind_of(a[1])); }},
      {"base", [](const Arguments& a) { return a.expect(1, 1), Value(last_part(a.text(0))); }},
      {"dir", [](const Arguments& a) { return a.expect(1, 1), Value(clean_path(a.text(0).substr(0, a.text(0).rfind('/') + 1))); }},
      {"clean", [](const Arguments& a) { return a.expect(1, 1), Value(clean_path(a.text(0))); }},
      {"ext", [](const Arguments& a) { return a.expect(1, 1), Value(extension(a.text(0))); }},
      {"isAbs", [](const Arguments& a) { return a.expect(1, 1), Value(a.text(0).starts_with('/')); }},
      {"tuple", tuple},
      {"dict", dict},
      {"set", set},
      {"unset", [](const Arguments& a) { return a.expect(2, 2), a.map(0).entries.erase(a.text(1)), Value(a[0]); }},
      {"hasKey", [](const Arguments& a) { return a.expect(2, 2), Value(a.map(0).entries.contains(a.text(1))); }},
  };
  return all;
}

}  // namespace skidpad::catalog::go_template
