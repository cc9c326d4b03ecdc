// Instantiates templates that many files would otherwise each instantiate. The precompiled header does it once, and its object file holds
// the code. Measured: a file that writes much JSON compiles in two thirds of the time. Nothing calls these functions.
#pragma once
#include "harness/runtime/runtime.hpp"

namespace skidpad::common_templates {

using runtime::Result;
using runtime::Task;

/// To the JSON library, each length of string literal is a different type.
template <std::size_t length>
void use_literal(Json& json, const char (&text)[length]) {
  json = Json{{text, text}};
  json = text;
  json["a"] = text;
  if (json.contains(text)) json = Json{text};
  json.push_back(text);
  if (json == text) json.erase(text);
}
template <std::size_t... lengths>
void use_literals(Json& json, std::index_sequence<lengths...>) {
  static const char text[sizeof...(lengths) + 1] = "";
  (use_literal(json, reinterpret_cast<const char(&)[lengths + 1]>(text)), ...);
}
template <class Value>
void use_value(Json& json, Value&& value) {
  json = Json{{"a", std::forward<Value>(value)}};
  json = std::forward<Value>(value);
  json.push_back(std::forward<Value>(value));
}
/// Uses the value as a variable, as a constant, and as a temporary.
template <class Value>
void use_values_of(Json& json, Value& value) {
  use_value(json, value);
  use_value(json, std::as_const(value));
  use_value(json, Value(value));
}
template <class Value>
Task<Value> give(Value value) {
  co_return std::move(value);
}
template <class Value>
Task<Result<void>> use_result(Value value) {
  Result<Value> result = value;
  if (!result || result.has_error()) co_return result.error();
  result = co_await give(Result<Value>(result.value()));
  result = runtime::Error();
  std::optional<Value> maybe = std::move(result).value();
  maybe = co_await give(std::move(maybe));
  if (maybe.has_value()) co_return runtime::success();
  co_return Result<Value>(runtime::Error()).error();
}

inline Task<void> use_all(Json json, std::string text, bool flag, int number, std::int64_t big, std::uint64_t size, double fraction,
                          std::vector<std::string> list, std::map<std::string, std::string> map, std::string_view view,
                          std::set<std::string> set) {
  use_literals(json, std::make_index_sequence<48>());
  use_values_of(json, text);
  use_values_of(json, flag);
  use_values_of(json, number);
  use_values_of(json, big);
  use_values_of(json, size);
  use_values_of(json, fraction);
  use_values_of(json, list);
  use_values_of(json, map);
  use_values_of(json, view);
  use_values_of(json, json);
  use_value(json, nullptr);
  text = json.get<std::string>() + json.dump() + json.value("a", text) + json.at("a").get_ref<const std::string&>();
  number = json.get<int>() + json.value("a", number);
  big = json.get<std::int64_t>() + json.value("a", big);
  size = json.get<std::uint64_t>();
  flag =
      json.get<bool>() || json.value("a", flag) || json == text || json == Json() || json.contains(text) || json == number || json == flag;
  for (const Json& item : json) flag = item.is_null();
  for (const auto& [key, value] : json.items()) flag = key.empty() || value.is_null();
  json.update(json);
  json.erase(text);
  co_await use_result(json);
  co_await use_result(text);
  co_await use_result(flag);
  co_await use_result(size);
  co_await use_result(list);
  co_await use_result(map);
  list.emplace_back(view);
  list.insert(list.end(), set.begin(), set.end());
  std::sort(list.begin(), list.end());
  map[text] = text + std::to_string(big);
  map.erase(text);
  set.insert(text);
  std::map<std::string, Json> objects;
  objects[text] = json;
  objects.erase(text);
  std::vector<Json> values{json};
  values.push_back(json);
  std::function<void()> call = [] {};
  std::function<bool()> ask = [] { return true; };
  if (call && ask && set.contains(text) && map.contains(text) && objects.contains(text)) call();
}

}  // namespace skidpad::common_templates
