#include "harness/scenario/steps/step.hpp"

#include <algorithm>

#include "harness/runtime/yaml.hpp"

namespace skidpad::scenario {

InlineJson read_inline_json(const Value& value, const std::string& path) {
  constexpr std::size_t depth_max = 100;
  const auto refuse = [&](const std::string& what) {
    throw Refusal{Stage::sense, value.position, path, what + "; expected a map or a list"};
  };
  const auto json = value.is_scalar() ? runtime::parse_yaml(value.text, DocumentLimits().values_max) : runtime::yaml_as_json(value);
  if (!json) refuse("cannot be read: " + language::in_quotes(json.error().message));
  if (!json.value().is_structured()) refuse("is a single value");
  InlineJson read{json.value().dump(-1, ' ', true, Json::error_handler_t::replace)};
  if (!runtime::parse_json(read.text, depth_max)) refuse("has more than " + std::to_string(depth_max) + " levels");
  return read;
}

language::TextRule line_rule(std::string_view expected) {
  return {"^[ -~]{1,4096}$", [](std::string_view text) {
    return !text.empty() && text.size() <= 4096 && std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~'; });
  }, expected};
}

}  // namespace skidpad::scenario
