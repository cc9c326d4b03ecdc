// The built-in functions of text/template. `and` and `or` are in execution.cpp, because they do not evaluate all of their arguments.
#include <algorithm>
#include <array>

#include "harness/catalog/go_template/functions.hpp"
#include "harness/runtime/plain_text.hpp"

namespace skidpad::catalog::go_template {
namespace {

/// fmt.Sprint: a space between two values of which neither is text.
std::string print(const Arguments& arguments, bool always_spaces) {
  std::string text;
  for (std::size_t at = 0; at < arguments.size(); ++at) {
    const bool is_between_texts = at > 0 && (arguments[at].as<std::string>() != nullptr || arguments[at - 1].as<std::string>() != nullptr);
    if (at > 0 && (always_spaces || !is_between_texts)) text += ' ';
    text += arguments[at].is_nothing() ? "<nil>" : arguments[at].text();
  }
  return text;
}

/// Compares as Go does: numbers of one kind, strings and booleans. A missing value equals only another missing value.
bool are_equal(const Arguments& arguments, const Value& one, const Value& other) {
  if (one.is_nothing() || other.is_nothing()) return one.is_nothing() && other.is_nothing();
  if (one.list() != nullptr || other.list() != nullptr || one.map() != nullptr || other.map() != nullptr) {
    arguments.refuse("compares lists or maps");
  }
  const Integer *number = one.as<Integer>(), *other_number = other.as<Integer>();
  if (number != nullptr && other_number != nullptr) return number->number == other_number->number;
  if (one.type() != other.type()) arguments.refuse("compares " + one.type() + " with " + other.type() + ", which are never equal");
  return one.text() == other.text();
}

bool is_less(const Arguments& arguments) {
  arguments.expect(2, 2);
  const Value &one = arguments[0], &other = arguments[1];
  if (one.as<Integer>() != nullptr && other.as<Integer>() != nullptr) return one.as<Integer>()->number < other.as<Integer>()->number;
  if (one.as<double>() != nullptr && other.as<double>() != nullptr) return *one.as<double>() < *other.as<double>();
  if (one.as<std::string>() != nullptr && other.as<std::string>() != nullptr) return *one.as<std::string>() < *other.as<std::string>();
  arguments.refuse("cannot order " + one.type() + " and " + other.type());
}

bool is_equal(const Arguments& arguments) {
  arguments.expect(2, 0);
  return std::any_of(arguments.all().begin() + 1, arguments.all().end(),
                     [&](const Value& other) { return are_equal(arguments, arguments[0], other); });
}

bool is_different(const Arguments& arguments) {
  arguments.expect(2, 2);
  return !are_equal(arguments, arguments[0], arguments[1]);
}

Value length_of(const Arguments& arguments) {
  arguments.expect(1, 1);
  if (const std::string* text = arguments[0].as<std::string>()) return int_value(static_cast<std::int64_t>(text->size()));
  if (const List* list = arguments[0].list()) return int_value(static_cast<std::int64_t>(list->items.size()));
  if (const Map* map = arguments[0].map()) return int_value(static_cast<std::int64_t>(map->entries.size()));
  arguments.refuse("takes a text, list or map; got " + arguments[0].type());
}

Value item_at(const Arguments& arguments) {
  arguments.expect(1, 0);
  Value value = arguments[0];
  for (std::size_t at = 1; at < arguments.size(); ++at) {
    if (const Map* map = value.map()) {
      const auto found = map->entries.find(arguments.text(at));
      // Go gives the zero value of the map's type.
      value = found != map->entries.end() ? Value(found->second) : map->type == "map[string]string" ? Value("") : Value();
      continue;
    }
    const std::int64_t place = arguments.integer(at);
    const List* list = value.list();
    const std::string* text = value.as<std::string>();
    if (list == nullptr && text == nullptr) arguments.refuse("takes a text, list or map; got " + value.type());
    if (place < 0 || static_cast<std::size_t>(place) >= (list != nullptr ? list->items.size() : text->size())) {
      arguments.refuse("looks for item " + std::to_string(place) + ", which is not there");
    }
    value = list != nullptr ? Value(list->items[static_cast<std::size_t>(place)])
                            : int_value(static_cast<unsigned char>((*text)[static_cast<std::size_t>(place)]));
  }
  return value;
}

std::string replaced(std::string_view text, std::span<const std::pair<char, std::string_view>> signs) {
  std::string result;
  for (const char c : text) {
    const auto known = std::find_if(signs.begin(), signs.end(), [c](const auto& sign) { return sign.first == c; });
    known == signs.end() ? result += c : result += known->second;
  }
  return result;
}

Value html(const Arguments& arguments) {
  static constexpr std::array<std::pair<char, std::string_view>, 5> signs{
      {{'<', "&lt;"}, {'>', "&gt;"}, {'&', "&amp;"}, {'\'', "&#39;"}, {'"', "&#34;"}}};
  return replaced(print(arguments, false), signs);
}

Value javascript(const Arguments& arguments) {
  static constexpr std::array<std::pair<char, std::string_view>, 9> signs{{{'\\', "\\\\"},
                                                                           {'\'', "\\'"},
                                                                           {'"', "\\\""},
                                                                           {'<', "\\u003C"},
                                                                           {'>', "\\u003E"},
                                                                           {'&', "\\u0026"},
                                                                           {'=', "\\u003D"},
                                                                           {'\n', "\\u000A"},
                                                                           {'\t', "\\u0009"}}};
  return replaced(print(arguments, false), signs);
}

Value url_query(const Arguments& arguments) {
  constexpr std::string_view hexadecimal = "0123456789ABCDEF";
  std::string result;
  for (const char c : print(arguments, false)) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                          std::string_view("-_.~").find(c) != std::string_view::npos;
    if (is_plain || c == ' ') {
      result += c == ' ' ? '+' : c;
    } else {
      result += {'%', hexadecimal[byte >> 4U], hexadecimal[byte & 15U]};
    }
  }
  return result;
}

}  // namespace

const Functions& standard_functions() {
  static const Functions all{
      {"eq", [](const Arguments& arguments) { return Value(is_equal(arguments)); }},
      {"ne", [](const Arguments& arguments) { return Value(is_different(arguments)); }},
      {"lt", [](const Arguments& arguments) { return Value(is_less(arguments)); }},
      {"le", [](const Arguments& arguments) { return Value(is_less(arguments) || is_equal(arguments)); }},
      {"gt", [](const Arguments& arguments) { return Value(!is_less(arguments) && !is_equal(arguments)); }},
      {"ge", [](const Arguments& arguments) { return Value(!is_less(arguments)); }},
      {"not", [](const Arguments& arguments) { return arguments.expect(1, 1), Value(!arguments[0].is_true()); }},
      {"len", length_of},
      {"index", item_at},
      {"print", [](const Arguments& arguments) { return Value(print(arguments, false)); }},
      {"println", [](const Arguments& arguments) { return Value(print(arguments, true) + "\n"); }},
      {"printf",
       [](const Arguments& arguments) {
    return arguments.expect(1, 0), Value(format(arguments.text(0), {arguments.all().begin() + 1, arguments.all().end()}));
  }},
      {"html", html},
      {"js", javascript},
      {"urlquery", url_query},
  };
  return all;
}

}  // namespace skidpad::catalog::go_template
