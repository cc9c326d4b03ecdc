#include "harness/history/object_states.hpp"

namespace skidpad::history {

Json ObjectState::object() const {
  constexpr std::size_t depth_max = 400;
  auto parsed = runtime::parse_json(text, depth_max);
  if (!parsed || !parsed.value().is_object()) throw BadEvent("the text of " + resource + " " + name + " is not a JSON object");
  return std::move(parsed.value());
}

}  // namespace skidpad::history
