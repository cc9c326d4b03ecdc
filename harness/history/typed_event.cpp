#include "harness/history/typed_event.hpp"

#include <algorithm>

namespace skidpad::history {

void EventFields::milliseconds(const char* name, Duration& value) {
  constexpr std::int64_t count_max = Duration::max() / std::chrono::milliseconds(4);
  std::int64_t count = value / std::chrono::milliseconds(1);
  sparse(name, count);
  if (count < -count_max || count > count_max) refuse(name, "is out of range");
  if (source_ != nullptr) value = std::chrono::milliseconds(count);
}

const Json* EventFields::take(const char* name) {
  const auto found = source_->find(name);
  if (found == source_->end()) return nullptr;
  taken_.emplace_back(name);
  return found->is_null() ? nullptr : &*found;
}

void EventFields::refuse_others() const {
  if (allows_others_ || taken_.size() == source_->size()) return;
  for (const auto& [name, value] : source_->items()) {
    if (std::ranges::find(taken_, name) == taken_.end()) refuse(name, "is not a field of this event");
  }
}

void EventFields::refuse(std::string_view name, std::string_view what) {
  throw BadEvent(Json(name).dump(-1, ' ', true, Json::error_handler_t::replace) + " " + std::string(what));
}

void EventFields::decode(const char* name, const Json& json, bool& value) {
  if (!json.is_boolean()) refuse(name, "is neither true nor false");
  value = json.get<bool>();
}

void EventFields::decode(const char* name, const Json& json, std::int64_t& value) {
  if (!json.is_number_integer()) refuse(name, "is not a whole number");
  value = json.get<std::int64_t>();
}

void EventFields::decode(const char* name, const Json& json, double& value) {
  if (!json.is_number()) refuse(name, "is not a number");
  value = json.get<double>();
}

void EventFields::decode(const char* name, const Json& json, std::string& value) {
  if (!json.is_string()) refuse(name, "is not a string");
  value = json.get_ref<const std::string&>();
}

void refuse_event(const Event& event, const BadEvent& cause) {
  throw BadEvent("trace.jsonl: event " + std::to_string(event.sequence) + " (" + event.kind + "): " + cause.what());
}

}  // namespace skidpad::history
