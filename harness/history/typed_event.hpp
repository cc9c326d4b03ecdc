/// @file typed_event.hpp
/// Events as structs. One function, `fields()`, names each field once; the watcher that writes the event and the judge that reads it both
/// use it. Promise: a field that the struct does not name, or one of another type, is an error and never a default value.
#pragma once

#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::history {

/// An event of a trace does not fit its type.
struct BadEvent : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The base of each type, which adds `static constexpr std::string_view kind` and `void fields(EventFields&)`.
struct TypedEvent {
  Duration time{};
  std::string subject;
};

/// Reads the fields of a JSON object into a struct, or writes them from it.
class EventFields {
 public:
  explicit EventFields(const Json* source = nullptr) : source_(source) {}

  /// Always written. Records of earlier releases may lack it.
  template <class T>
  void field(const char* name, T& value) {
    if (source_ == nullptr) written_[name] = is_outline_ ? outline(value) : encode(value);
    else if (const Json* const found = take(name)) decode(name, *found, value);
  }
  /// Always written, and every record has it.
  template <class T>
  void required(const char* name, T& value) {
    if (source_ != nullptr && !source_->contains(name)) refuse(name, "is missing");
    field(name, value);
  }
  /// Left out while it is false, zero or empty.
  template <class T>
  void sparse(const char* name, T& value) {
    if (source_ != nullptr || is_outline_ || !is_blank(value)) field(name, value);
  }
  /// A duration that the file holds in whole milliseconds; left out while it is zero.
  void milliseconds(const char* name, Duration& value);
  /// For a copy of an object's status, to which its controller may add fields.
  void allow_others() { allows_others_ = true; }

  template <class T>
  static void read(const Json& object, T& value) {
    EventFields fields(&object);
    value.fields(fields);
    fields.refuse_others();
  }
  template <class T>
  static Json write(T value) {
    EventFields fields;
    value.fields(fields);
    return std::move(fields.written_);
  }
  /// An object with every field that the type can have. Each value is null, or the outline of a nested record.
  template <class T>
  static Json outline(const T&) {
    if constexpr (requires { &T::fields; }) {
      EventFields fields;
      fields.is_outline_ = true;
      T().fields(fields);
      return std::move(fields.written_);
    } else if constexpr (requires { typename T::mapped_type; }) {
      return outline(typename T::mapped_type());
    } else if constexpr (requires { typename T::value_type; }) {
      return outline(typename T::value_type());
    } else {
      return {};
    }
  }

 private:
  const Json* take(const char* name);
  void refuse_others() const;
  [[noreturn]] static void refuse(std::string_view name, std::string_view what);

  static void decode(const char* name, const Json& json, bool& value);
  static void decode(const char* name, const Json& json, std::int64_t& value);
  static void decode(const char* name, const Json& json, double& value);
  static void decode(const char* name, const Json& json, std::string& value);
  template <class T>
  static void decode(const char* name, const Json& json, std::optional<T>& value) {
    value = T();
    decode(name, json, *value);
  }
  template <class T>
  static void decode(const char* name, const Json& json, std::vector<T>& values) {
    if (!json.is_array()) refuse(name, "is not a list");
    for (const Json& one : json) decode(name, one, values.emplace_back());
  }
  template <class T>
  static void decode(const char* name, const Json& json, std::map<std::string, T>& values) {
    if (!json.is_object()) refuse(name, "is not an object");
    for (const auto& [key, one] : json.items()) decode(name, one, values[key]);
  }
  template <class T>
  static void decode(const char* name, const Json& json, T& value) {
    if (!json.is_object()) refuse(name, "is not an object");
    read(json, value);
  }

  template <class T>
  static Json encode(const std::optional<T>& value) {
    return value ? encode(*value) : Json();
  }
  template <class T>
  static Json encode(const std::vector<T>& values) {
    Json list = Json::array();
    for (const T& one : values) list.push_back(encode(one));
    return list;
  }
  template <class T>
  static Json encode(const std::map<std::string, T>& values) {
    Json object = Json::object();
    for (const auto& [key, one] : values) object[key] = encode(one);
    return object;
  }
  template <class T>
  static Json encode(const T& value) {
    if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string>) return Json(value);
    else return write(value);
  }

  template <class T>
  static bool is_blank(const T& value) {
    if constexpr (requires { value.empty(); }) return value.empty();
    else return !value;
  }

  const Json* source_;  ///< null while writing
  Json written_ = Json::object();
  std::vector<std::string_view> taken_;
  bool allows_others_ = false;
  bool is_outline_ = false;
};

/// "trace.jsonl: event 12 (level): ..."
[[noreturn]] void refuse_event(const Event& event, const BadEvent& cause);

/// Throws BadEvent. The event must be of the type's kind.
template <class T>
T typed(const Event& event) {
  T value;
  value.time = event.time;
  value.subject = event.subject;
  try {
    EventFields::read(event.fields, value);
  } catch (const BadEvent& cause) {
    refuse_event(event, cause);
  }
  return value;
}

}  // namespace skidpad::history
