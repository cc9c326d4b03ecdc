/// @file document_reader.hpp
/// Converts a YAML tree into plain records, as their describe() functions define each key. It reads scenario files, and other files in the
/// same style.
/// Promise: either the record is complete, or there is one Refusal that names the place, the key and what is expected there.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "harness/language/spelling.hpp"
#include "harness/scenario/document.hpp"
#include "harness/scenario/fields.hpp"

namespace skidpad::scenario {
namespace reading {

/// What a field accepts, as the end of a sentence that begins "expected".
inline std::string list_of(const std::vector<std::string_view>& choices) {
  std::string text = choices.size() > 1 ? "one of " : "";
  constexpr std::size_t length_max = 1200;
  for (std::size_t i = 0; i < choices.size(); ++i) {
    if (text.size() > length_max) return text + " and " + std::to_string(choices.size() - i) + " more in the reference";
    text += (i > 0 ? ", " : "") + std::string(choices[i]);
  }
  return text;
}
inline std::string expected(const CountRule& rule) {
  return "a whole number from " + std::to_string(rule.min) + " to " + std::to_string(rule.max);
}
inline std::string expected(const SpanRule& rule) {
  return std::string(R"(a duration such as "30s" or "1m30s", or a multiple of a timer such as "3x node_monitor_grace_period")") +
         (rule.floor_allowed ? R"( or "1.5x floor + 10s")" : "");
}
inline std::string expected(const AmountRule& rule) {
  std::string text;
  if (rule.all_allowed) text += "all, or ";
  text += expected(rule.count);
  if (rule.share_allowed) text += R"(, or a share such as "40%" or "2/5")";
  return text;
}
inline std::string expected(const ShareRule&) { return R"(a share such as "5%" or "1/20", at most "100%")"; }
inline std::string expected(const TextRule& rule) { return std::string(rule.expected); }
inline std::string expected(const ChoiceRule& rule) { return rule.expected.empty() ? list_of(rule.choices) : std::string(rule.expected); }
template <class ItemRule>
inline std::string expected(const ListRule<ItemRule>& rule) {
  return "a list of " + std::to_string(rule.items_min) + " to " + std::to_string(rule.items_max);
}
inline std::string expected(AddCommandRule) { return expected(shell_command_rule()); }
inline std::string expected(const KeysRule&) { return "a map of keys"; }
template <class ItemRule>
inline std::string expected(const MapRule<ItemRule>&) {
  return "a map of keys";
}
inline constexpr std::string_view expected_target = "a target such as one_worker, etcd_leader, 2_workers, worker_0 or same_as_NAME";

inline std::string did_you_mean(std::string_view text, const std::vector<std::string_view>& known) {
  const auto near = nearest(text, known);
  return near.empty() ? std::string() : ", did you mean " + in_quotes(near) + "?";
}

inline std::string key_in_path(std::string_view key) {
  const bool plain = key.size() <= 60 && std::all_of(key.begin(), key.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  });
  return plain ? std::string(key) : in_quotes(key);
}

/// Converts the tree into the model, one field at a time, and throws Refusal at the first field that does not fit. A nonstandard spelling
/// that has only one possible meaning is corrected in the tree.
class DocumentReader {
 public:
  template <Record T>
  void record(Value& value, T& it, const std::string& path) {
    require(value, Value::Kind::map, path, "a map of keys");
    if constexpr (is_tagged<T>) {
      respell_keys(value, {"kind"}, path);
      Entry* kind = value.find("kind");
      if (kind == nullptr) refuse(value.position, join(path, "kind"), "is missing; expected " + list_of(all_words(it.kind)));
      read(kind->value, it.kind, Plain{}, join(path, "kind"));
    }
    KeyCollector known;
    describe(known, it);
    respell_keys(value, known.keys, path);
    for (const Entry& entry : value.entries) {
      if (std::find(known.keys.begin(), known.keys.end(), entry.key) != known.keys.end()) continue;
      refuse(entry.key_position, join(path, key_in_path(entry.key)),
             "is not a key here" + did_you_mean(entry.key, known.keys) + "; expected " + list_of(known.keys));
    }
    RecordReader reader{*this, value, path};
    describe(reader, it);
    if constexpr (std::is_same_v<T, OwnDeployment>) own_names_.push_back(it.name);
  }

 private:
  std::vector<std::string> own_names_;  ///< of `controllers.own`, which is read before the faults

  struct RecordReader {
    DocumentReader& reader;
    Value& map;
    const std::string& path;

    template <class T, class Rule>
    void field(const Field& field, T& member, const Rule& rule) {
      const std::string own_path = reader.join(path, field.name);
      Entry* entry = map.find(field.name);
      if (entry != nullptr) {
        reader.read(entry->value, member, rule, own_path);
      } else if (field.need == Need::required) {
        reader.refuse(map.position, own_path, "is missing; expected " + expected_for(member, rule) + " (" + std::string(field.about) + ")");
      }
    }
  };

  [[noreturn]] void refuse(Position position, std::string path, std::string what, Stage stage = Stage::shape) const {
    throw Refusal{stage, position, path.empty() ? "document" : std::move(path), std::move(what)};
  }

  /// Corrects keys such as `Deadline`, `steady-state` and `steadyState`.
  void respell_keys(Value& map, const std::vector<std::string_view>& known, const std::string& path) const {
    for (Entry& entry : map.entries) {
      if (std::find(known.begin(), known.end(), entry.key) != known.end()) continue;
      const std::string_view meant = guess_word(entry.key, known);
      if (meant.empty()) continue;
      if (const Entry* same = map.find(meant)) {
        refuse(entry.key_position, join(path, meant),
               "is given twice, also on line " + std::to_string(same->key_position.line) + "; expected each key once");
      }
      entry.key = meant;
    }
  }

  static void respell(Value& value, std::string text, bool is_text) {
    value.text = std::move(text);
    value.is_quoted = is_text;
  }

  /// The strict reading of the text, or else a guess at what it means.
  template <class T>
  static Parsed<T> understood(Value& value, Parsed<T> strict, Parsed<T> (*guess)(std::string_view)) {
    if (strict.value || strict.beyond_form) return strict;
    Parsed<T> meant = guess(value.text);
    if (!meant.value) return meant.wrong.empty() ? strict : meant;
    if constexpr (std::is_integral_v<T>) respell(value, std::to_string(*meant.value), false);
    else respell(value, to_text(*meant.value), true);
    return meant;
  }

  static std::string join(std::string_view path, std::string_view key) {
    return std::string(path) + (path.empty() ? "" : ".") + std::string(key);
  }

  /// What a key accepts, for the error message when the key is missing.
  template <class T, class Rule>
  static std::string expected_for(const T& member, const Rule& rule) {
    if constexpr (!std::is_same_v<Rule, Plain>) return expected(rule);
    else if constexpr (Worded<T>) return list_of(all_words(member));
    else if constexpr (std::is_same_v<T, Target>) return std::string(expected_target);
    else if constexpr (requires { member.has_value(); }) return expected_for(typename T::value_type{}, rule);
    else return "a map of keys";
  }

  template <class Enum>
  static std::vector<std::string_view> all_words(Enum) {
    std::vector<std::string_view> texts;
    for (const auto& word : words(Enum{})) texts.push_back(word.text);
    return texts;
  }

  void require(const Value& value, Value::Kind kind, const std::string& path, std::string_view expected) const {
    if (value.kind == kind) return;
    std::string_view found = "has no value";
    if (value.kind == Value::Kind::scalar) found = "is a single value";
    if (value.kind == Value::Kind::list) found = "is a list";
    if (value.kind == Value::Kind::map) found = "is a map";
    refuse(value.position, path, std::string(found) + "; expected " + std::string(expected));
  }

  /// The scalar's text, provided that YAML itself reads it as a string.
  const std::string& text_of(const Value& value, const std::string& path, const std::string& expected) const {
    require(value, Value::Kind::scalar, path, expected);
    if (!value.is_quoted) {
      const PlainType type = plain_type(value.text);
      if (type == PlainType::number) refuse(value.position, path, in_quotes(value.text) + " is a bare number; expected " + expected);
      if (type == PlainType::boolean) {  // except for true and false, only YAML 1.1 reads it so; a schema sees a string
        refuse(value.position, path, in_quotes(value.text) + " without quotes is a boolean to YAML; expected " + expected, Stage::sense);
      }
      if (type == PlainType::null) refuse(value.position, path, "is null to YAML; expected " + expected);
    }
    return value.text;
  }

  template <class T>
  T take(const Value& value, Parsed<T> parsed, const std::string& path, const std::string& expected) const {
    if (!parsed.value) {
      refuse(value.position, path, parsed.wrong + "; expected " + expected, parsed.beyond_form ? Stage::sense : Stage::shape);
    }
    return std::move(*parsed.value);
  }

  /// YAML and editors read 1e2, 0x10 and 1_0 as numbers, but they are refused here.
  std::uint32_t count_of(Value& value, const std::string& path, const std::string& expected) const {
    Parsed<std::uint32_t> parsed = understood(value, parse_count(value.text), guess_count);
    if (parsed.value) value.is_quoted = false;
    if (!parsed.value && plain_type(value.text) == PlainType::number && value.text.find_first_not_of("-0123456789") != std::string::npos) {
      parsed.beyond_form = true;
    }
    return take(value, std::move(parsed), path, expected);
  }

  std::string_view word_of(Value& value, const std::vector<std::string_view>& choices, const std::string& path,
                           const std::string& expected) const {
    const std::string& text = text_of(value, path, expected);
    const auto exact = std::find(choices.begin(), choices.end(), text);
    const std::string_view word = exact != choices.end() ? *exact : guess_word(text, choices);
    if (word.empty()) {
      refuse(value.position, path, in_quotes(text) + " is unknown" + did_you_mean(text, choices) + "; expected " + expected);
    }
    respell(value, std::string(word), true);
    return word;
  }

  void read(Value& value, bool& member, Plain, const std::string& path) const {
    require(value, Value::Kind::scalar, path, "true or false");
    const auto truth = guess_truth(value.text);
    if (!truth) refuse(value.position, path, "is " + in_quotes(value.text) + "; expected true or false");
    member = *truth;
    respell(value, member ? "true" : "false", false);
  }

  void read(Value& value, std::uint32_t& member, const CountRule& rule, const std::string& path) const {
    require(value, Value::Kind::scalar, path, expected(rule));
    member = count_of(value, path, expected(rule));
    if (member < rule.min || member > rule.max) {
      refuse(value.position, path, std::to_string(member) + " is out of range; expected " + expected(rule));
    }
  }

  void read(Value& value, TimeSpan& member, const SpanRule& rule, const std::string& path) const {
    const std::string what = expected(rule);
    require(value, Value::Kind::scalar, path, what);
    if (!value.is_quoted && plain_type(value.text) == PlainType::number) {
      refuse(value.position, path,
             in_quotes(value.text) + (value.text.front() == '-' ? " is negative" : " has no unit") + "; expected " + what);
    }
    member = take(value, understood(value, parse_time_span(text_of(value, path, what)), guess_time_span), path, what);
    if (!rule.floor_allowed && member.uses(Timer::floor)) {
      refuse(value.position, path, "counts in the floor, which only `expect` and `deadline` may; expected " + what);
    }
    if (!rule.zero_allowed && member.is_zero()) refuse(value.position, path, "is zero; expected " + what, Stage::sense);
  }

  void read(Value& value, Ratio& member, const ShareRule& rule, const std::string& path) const {
    const std::string what = expected(rule);
    require(value, Value::Kind::scalar, path, what);
    if (!value.is_quoted && plain_type(value.text) == PlainType::number) {
      refuse(value.position, path,
             in_quotes(value.text) + (value.text.front() == '-' ? " is negative" : " has neither % nor /") + "; expected " + what);
    }
    member = take(value, understood(value, parse_ratio(text_of(value, path, what)), guess_ratio), path, what);
    if (!rule.zero_allowed && member.numerator == 0) refuse(value.position, path, "is zero; expected " + what, Stage::sense);
  }

  void read(Value& value, Amount& member, const AmountRule& rule, const std::string& path) const {
    const std::string what = expected(rule);
    require(value, Value::Kind::scalar, path, what);
    if (const std::string_view all[] = {"all"}; rule.all_allowed && !guess_word(value.text, all).empty()) {
      respell(value, "all", true);
      member = Amount{};
      return;
    }
    // A quoted "40" where a percentage is allowed may have lost its %.
    const bool is_count = plain_type(bare_text(value.text)) == PlainType::number && !(rule.share_allowed && value.is_quoted);
    if (is_count || !rule.share_allowed) {
      if (!is_count) refuse(value.position, path, in_quotes(value.text) + " is not an amount; expected " + what);
      const std::uint32_t count = count_of(value, path, what);
      if (count < rule.count.min || count > rule.count.max) {
        refuse(value.position, path, std::to_string(count) + " is out of range; expected " + what);
      }
      member = Amount(count);
      return;
    }
    member = Amount(take(value, understood(value, parse_ratio(text_of(value, path, what)), guess_ratio), path, what));
  }

  void read(Value& value, InlineJson& member, Plain, const std::string& path) const { member = read_inline_json(value, path); }

  void read(Value& value, WhenKey& member, const ChoiceRule& rule, const std::string& path) {
    if (!value.is_map()) return read(value, member.word, rule, path);
    read(value, member.map, Plain{}, path);
    member.word = member.map->word();
  }

  void read(Value& value, Target& member, Plain, const std::string& path) {
    if (value.is_map()) {
      member.choice = Target::Choice::selected;
      return record(value, member.selection, path);
    }
    std::string what(expected_target);
    for (const std::string& name : own_names_) {
      what += ", or " + name + "_leader";
      if (value.text != name + "_leader") continue;
      member = {.choice = Target::Choice::own_leader, .controller = name};
      return;
    }
    Parsed<Target> parsed = understood(value, parse_target(text_of(value, path, what)), guess_target);
    if (value.text.ends_with("_leader")) parsed.beyond_form = true;
    member = take(value, std::move(parsed), path, what);
  }

  void read(Value& value, std::string& member, const TextRule& rule, const std::string& path) const {
    const std::string text(rule.verbatim && value.is_scalar() ? std::string_view(value.text)
                                                              : bare_text(text_of(value, path, expected(rule))));
    if (!rule.matches(text)) refuse(value.position, path, in_quotes(text) + " does not fit; expected " + expected(rule));
    member = text;
    respell(value, text, true);
  }

  void read(Value& value, std::string& member, const ChoiceRule& rule, const std::string& path) const {
    if (rule.definition == "process") return read_process(value, member, rule, path);
    member = word_of(value, rule.choices, path, expected(rule));
  }

  void read_process(Value& value, std::string& member, ChoiceRule rule, const std::string& path) const {
    rule.choices.insert(rule.choices.begin(), own_names_.begin(), own_names_.end());
    try {
      member = word_of(value, rule.choices, path, expected(rule));
    } catch (Refusal& refusal) {
      if (own_name_rule().matches(value.text)) refusal.stage = Stage::sense;  // a schema does not know these names
      throw;
    }
  }

  template <class Enum>
    requires Worded<Enum>
  void read(Value& value, Enum& member, Plain, const std::string& path) const {
    const auto texts = all_words(member);
    const std::string_view text = word_of(value, texts, path, list_of(texts));
    for (const auto& word : words(Enum{})) {
      if (word.text == text) member = word.value;
    }
  }

  template <class T, class Rule>
  void read(Value& value, std::optional<T>& member, const Rule& rule, const std::string& path) {
    T present{};
    read(value, present, rule, path);
    member = std::move(present);
  }

  template <class T, class ItemRule>
  void read(Value& value, std::vector<T>& member, const ListRule<ItemRule>& rule, const std::string& path) {
    if (rule.single_allowed && value.is_scalar()) return read(value, member.emplace_back(), rule.item, path);
    require(value, Value::Kind::list, path, expected(rule));
    const std::size_t count = value.entries.size();
    if (count < rule.items_min || count > rule.items_max) {
      refuse(value.position, path, "has " + std::to_string(count) + " items; expected " + expected(rule));
    }
    for (std::size_t i = 0; i < count; ++i) {
      const std::string item_path = path + "[" + std::to_string(i) + "]";
      T item{};
      read(value.entries[i].value, item, rule.item, item_path);
      if (rule.distinct && std::find(member.begin(), member.end(), item) != member.end()) {
        refuse(value.entries[i].value.position, item_path, "is given twice; expected each once");
      }
      member.push_back(std::move(item));
    }
  }

  template <class T, class ItemRule>
  void read(Value& value, std::map<std::string, T>& member, const MapRule<ItemRule>& rule, const std::string& path) {
    require(value, Value::Kind::map, path, "a map of keys");
    for (Entry& entry : value.entries) {
      if (!rule.key.matches(entry.key)) {
        refuse(entry.key_position, join(path, key_in_path(entry.key)), "is not a key here; expected " + expected(rule.key));
      }
      read(entry.value, member[entry.key], rule.item, join(path, key_in_path(entry.key)));
    }
  }

  template <Record T>
  void read(Value& value, T& member, Plain, const std::string& path) {
    record(value, member, path);
  }

  void read(Value& value, ImageSource& member, ImageSourceRule, const std::string& path) {
    if (value.kind == Value::Kind::map) {
      record(value, member, path);
      if (member.runs_programs() == member.archive.has_value()) {
        refuse(value.position, path, "does not name one thing to run; expected either program or archive", Stage::sense);
      }
      return;
    }
    std::string text;
    read(value, text, image_file_rule(), path);
    member = image_source_named(text);
  }

  void read(Value& value, AddCommand& member, AddCommandRule, const std::string& path) {
    if (value.is_map()) return record(value, member, path);
    read(value, member.command, shell_command_rule(), path);
  }

  void read(Value& value, Settings& member, const KeysRule& rule, const std::string& path) {
    SettingsRecord settings{rule.keys, member};
    record(value, settings, path);
  }
};

}  // namespace reading
using reading::DocumentReader;

}  // namespace skidpad::scenario
