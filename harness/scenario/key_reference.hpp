/// @file key_reference.hpp
/// The keys of a record as plain data for the reference. It visits the same describe() functions as the loader.
#pragma once

#include <string>
#include <vector>

#include "harness/scenario/fields.hpp"

namespace skidpad::scenario {

/// A key, or one of the words that a key accepts. All texts are Markdown.
struct KeyReference {
  std::string_view name;
  std::string_view about;
  bool is_required = false;
  std::string accepts{};
  std::string default_value{};
  std::vector<KeyReference> words{};  ///< if they have descriptions
  std::vector<KeyReference> keys{};   ///< if it is a record
  std::vector<KeyReference> kinds{};  ///< instead, if the record's keys depend on its `kind`
};

/// The top-level keys of a scenario.
std::vector<KeyReference> scenario_keys();

class KeyDescriber {
 public:
  template <class T>
  static std::vector<KeyReference> keys_of(T record) {
    KeyDescriber describer;
    describe(describer, record);
    return std::move(describer.keys_);
  }

  template <class T, class Rule>
  void field(const Field& field, const T& member, const Rule& rule) {
    KeyReference& key = keys_.emplace_back(KeyReference{field.name, field.about, field.need == Need::required});
    fill(key, member, rule);
    if (field.need != Need::optional) key.default_value.clear();
  }

 private:
  static void fill(KeyReference& key, bool value, Plain);
  static void fill(KeyReference& key, std::uint32_t value, const CountRule& rule);
  static void fill(KeyReference& key, const TimeSpan& value, const SpanRule& rule);
  static void fill(KeyReference& key, Ratio value, const ShareRule& rule);
  static void fill(KeyReference& key, const Amount& value, const AmountRule& rule);
  static void fill(KeyReference& key, const Target& value, Plain);
  static void fill(KeyReference& key, const InlineJson&, Plain) { key.accepts = "YAML or JSON"; }
  static void fill(KeyReference& key, const WhenKey&, const ChoiceRule& rule) { fill(key, std::string(), rule); }
  static void fill(KeyReference& key, const std::string& value, const TextRule& rule);
  static void fill(KeyReference& key, const std::string& value, const ChoiceRule& rule);
  static void fill(KeyReference& key, Settings value, const KeysRule& rule);

  static void fill(KeyReference& key, const ImageSource& value, ImageSourceRule) {
    key.accepts = "`stand_in`, a path, or a map";
    key.keys = keys_of(value);
  }
  static void fill(KeyReference& key, const AddCommand& value, AddCommandRule) {
    key.accepts = "text, or a map";
    key.keys = keys_of(value);
  }
  template <Worded Enum>
  static void fill(KeyReference& key, Enum value, Plain) {
    fill(key, std::string(to_word(value)), language::one_of(words(value)));
  }
  template <class T, class Rule>
  static void fill(KeyReference& key, const std::optional<T>&, const Rule& rule) {
    fill(key, T{}, rule);
    key.default_value.clear();
  }
  template <class T, class Rule>
  static void fill(KeyReference& key, const std::vector<T>&, const ListRule<Rule>& rule) {
    fill(key, std::optional<T>(), rule.item);
    key.accepts = "list of " + key.accepts + " (at most " + std::to_string(rule.items_max) + " entries)";
  }
  template <class T, class Rule>
  static void fill(KeyReference& key, const std::map<std::string, T>&, const MapRule<Rule>& rule) {
    fill(key, std::optional<T>(), rule.item);
    key.accepts = "map from name to " + key.accepts;
  }
  template <Record T>
  static void fill(KeyReference& key, T record, Plain) {
    key.accepts = "map";
    if constexpr (is_tagged<T>) {
      for (const auto& word : words(record.kind)) {
        record.kind = word.value;
        key.kinds.push_back({.name = word.text, .about = word.about, .keys = keys_of(record)});
      }
    } else {
      key.keys = keys_of(std::move(record));
    }
  }

  std::vector<KeyReference> keys_;
};

}  // namespace skidpad::scenario
