#include "harness/scenario/key_reference.hpp"

namespace skidpad::scenario {

std::vector<KeyReference> scenario_keys() { return KeyDescriber::keys_of(Scenario()); }

void KeyDescriber::fill(KeyReference& key, bool value, Plain) {
  key.accepts = "boolean";
  key.default_value = value ? "true" : "false";
}

void KeyDescriber::fill(KeyReference& key, std::uint32_t value, const CountRule& rule) {
  key.accepts = std::to_string(rule.min) + " to " + std::to_string(rule.max);
  key.default_value = std::to_string(value);
}

void KeyDescriber::fill(KeyReference& key, const TimeSpan& value, const SpanRule& rule) {
  key.accepts = rule.floor_allowed ? "time, may use `floor`" : "time";
  if (value != TimeSpan()) key.default_value = to_text(value);
}

void KeyDescriber::fill(KeyReference& key, Ratio value, const ShareRule&) {
  key.accepts = "share";
  key.default_value = to_text(value);
}

void KeyDescriber::fill(KeyReference& key, const Amount& value, const AmountRule& rule) {
  fill(key, std::optional<std::uint32_t>(), rule.count);
  if (rule.all_allowed) key.accepts += ", or `all`";
  if (rule.share_allowed) key.accepts += ", or share";
  if (const auto* share = std::get_if<Ratio>(&value.value)) key.default_value = to_text(*share);
}

void KeyDescriber::fill(KeyReference& key, const Target&, Plain) { key.accepts = "[target](scenario-language.md#targets)"; }

void KeyDescriber::fill(KeyReference& key, const std::string& value, const TextRule&) {
  key.accepts = "text";
  key.default_value = value;
}

void KeyDescriber::fill(KeyReference& key, const std::string& value, const ChoiceRule& rule) {
  static const std::pair<ChoiceRule, std::string_view> listed_elsewhere[] = {
      {behaviour_rule(), "[behaviour](behaviours.md)"},
      {guarantee_rule(), "[guarantee](guarantees.md)"},
      {trigger_rule(), "[trigger](scenario-language.md#triggers)"},
      {process_rule(), "[process](scenario-language.md#processes)"},
  };
  key.default_value = value;
  for (const auto& [listed, link] : listed_elsewhere) {
    if (listed.choices != rule.choices) continue;
    key.accepts = link;
    return;
  }
  for (std::size_t i = 0; i < rule.choices.size(); ++i) {
    key.accepts += (i == 0 ? "`" : ", `") + std::string(rule.choices[i]) + "`";
    if (i < rule.meanings.size() && !rule.meanings[i].empty()) key.words.push_back({rule.choices[i], rule.meanings[i]});
  }
}

void KeyDescriber::fill(KeyReference& key, Settings value, const KeysRule& rule) {
  key.accepts = rule.keys.empty() ? "`{}`" : "map";
  key.keys = keys_of(SettingsRecord{rule.keys, value});
}

}  // namespace skidpad::scenario
