/// @file settings.hpp
/// Keys as data: a self-describing part, such as a kind of fault, declares the keys that it takes, and their values are stored by name.
/// Promise: equal files give equal settings, whether a default is written out or left out.
/// Limits: one value per key. Lists and maps are records of the language (harness/scenario/fields.hpp).
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "harness/language/rules.hpp"
#include "harness/language/values.hpp"

namespace skidpad::language {

struct FlagRule {};    ///< true or false
struct TargetRule {};  ///< nodes by their role
using KeyRule = std::variant<FlagRule, CountRule, SpanRule, AmountRule, ShareRule, TextRule, ChoiceRule, TargetRule>;
using SettingValue = std::variant<bool, std::uint32_t, TimeSpan, Amount, Ratio, std::string, Target>;

struct Key {
  std::string_view name;
  Need need = Need::required;
  std::string_view about;
  KeyRule rule;
  std::optional<SettingValue> otherwise{};  ///< the default value, if there is one
};
/// A map of these keys.
struct KeysRule {
  std::span<const Key> keys;
};

/// Values by the names of their keys.
class Settings {
 public:
  template <class T>
  std::optional<T> get(std::string_view name) const {
    const auto found = values_.find(name);
    if (found == values_.end()) return std::nullopt;
    const T* value = std::get_if<T>(&found->second);
    ASSERT(value != nullptr);
    return *value;
  }
  bool has(std::string_view name) const { return values_.contains(name); }
  bool flag(std::string_view name) const { return get<bool>(name).value_or(false); }
  std::optional<std::uint32_t> count(std::string_view name) const { return get<std::uint32_t>(name); }
  std::optional<TimeSpan> span(std::string_view name) const { return get<TimeSpan>(name); }
  std::optional<Amount> amount(std::string_view name) const { return get<Amount>(name); }
  std::optional<Ratio> share(std::string_view name) const { return get<Ratio>(name); }
  std::optional<Target> target(std::string_view name) const { return get<Target>(name); }
  /// "" when absent.
  std::string text(std::string_view name) const { return get<std::string>(name).value_or(""); }

  void set(std::string_view name, SettingValue value) { values_.insert_or_assign(std::string(name), std::move(value)); }
  void clear(std::string_view name) { values_.erase(std::string(name)); }
  /// A copy in which each time span is a plain duration.
  Settings resolved(const std::function<Duration(const TimeSpan&)>& duration_of) const {
    Settings settings = *this;
    for (auto& [name, value] : settings.values_) {
      if (const TimeSpan* span = std::get_if<TimeSpan>(&value)) value = TimeSpan(duration_of(*span));
    }
    return settings;
  }
  friend bool operator==(const Settings&, const Settings&) = default;

 private:
  std::map<std::string, SettingValue, std::less<>> values_;
};

/// A rule that accepts the words of a table.
template <class Table>
ChoiceRule one_of(const Table& words) {
  ChoiceRule rule;
  for (const auto& word : words) {
    rule.choices.push_back(word.text);
    if constexpr (requires { word.about; }) rule.meanings.push_back(word.about);
  }
  return rule;
}
/// The value that one word of the table stands for.
template <class Table>
const auto& meaning(const Table& words, std::string_view text) {
  for (const auto& word : words) {
    if (word.text == text) return word.value;
  }
  ASSERT(!"the loader takes no other word");
  return words[0].value;
}

namespace detail {

inline Plain shown(FlagRule) { return {}; }
inline Plain shown(TargetRule) { return {}; }
template <class Rule>
const Rule& shown(const Rule& rule) {
  return rule;
}
inline bool value_type(FlagRule) { return {}; }
inline std::uint32_t value_type(const CountRule&) { return {}; }
inline TimeSpan value_type(const SpanRule&) { return {}; }
inline Amount value_type(const AmountRule&) { return {}; }
inline Ratio value_type(const ShareRule&) { return {}; }
inline std::string value_type(const TextRule&) { return {}; }
inline std::string value_type(const ChoiceRule&) { return {}; }
inline Target value_type(TargetRule) { return {}; }

}  // namespace detail

/// Passes each key to a visitor of the language (see harness/scenario/fields.hpp), as if it were a member of a record.
template <class Visitor>
void describe_settings(Visitor& visit, std::span<const Key> keys, Settings& settings) {
  for (const Key& key : keys) {
    const Field field{key.name, key.need, key.about};
    std::visit([&](const auto& rule) {
      using T = decltype(detail::value_type(rule));
      std::optional<T> value = settings.get<T>(key.name);
      if (key.otherwise) {
        T present = value.value_or(std::get<T>(*key.otherwise));
        visit.field(field, present, detail::shown(rule));
        settings.set(key.name, std::move(present));
        return;
      }
      visit.field(field, value, detail::shown(rule));
      if (value) settings.set(key.name, std::move(*value));
      else settings.clear(key.name);
    }, key.rule);
  }
}

/// The settings of a file that sets none of the keys.
inline Settings default_settings(std::span<const Key> keys) {
  Settings settings;
  for (const Key& key : keys) {
    if (key.otherwise) settings.set(key.name, *key.otherwise);
  }
  return settings;
}

}  // namespace skidpad::language
