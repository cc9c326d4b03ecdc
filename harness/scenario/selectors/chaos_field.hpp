/// @file chaos_field.hpp
/// Strict reading of Chaos Mesh objects. Every refusal is a ScenarioError with the file, line and field.
#pragma once

#include "harness/language/spelling.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {

/// A value of a Chaos Mesh object, which knows its place in the file.
struct ChaosField {
  const Manifest& manifest;
  const Json& json;
  std::string path;

  ChaosField operator[](std::string_view key) const {
    return {manifest, runtime::find(json, {key}), path + (path.empty() ? "" : ".") + std::string(key)};
  }
  /// An item of a list.
  ChaosField item(std::size_t index) const { return {manifest, json.at(index), path + "[" + std::to_string(index) + "]"}; }
  bool is_set() const { return !json.empty() && json != ""; }

  [[noreturn]] void refuse(const std::string& what) const {
    throw ScenarioError(manifest.file, {Stage::sense, position(), runtime::printable(path.substr(0, 200)), runtime::printable(what)});
  }

  /// The position of the field's key, if the file has that key.
  Position position() const {
    if (!manifest.source) return {manifest.line, 1};
    const Value* map = manifest.source.get();
    for (std::string_view rest = path; const Entry* entry = map->find(rest.substr(0, rest.find_first_of(".[")));) {
      rest.remove_prefix(entry->key.size());
      if (rest.empty()) return entry->key_position;
      map = &entry->value;
      const std::size_t index =
          rest.starts_with('[') ? parse_count(rest.substr(1, rest.find(']') - 1)).value.value_or(UINT32_MAX) : SIZE_MAX;
      if (index < map->entries.size()) map = &map->entries[index].value;
      if (rest.find('.') == std::string_view::npos) break;
      rest.remove_prefix(rest.find('.') + 1);
    }
    return map->position;
  }

  std::vector<std::string> keys() const {
    if (!json.is_null() && !json.is_object()) refuse("is not a map; expected a map of keys");
    std::vector<std::string> all;
    for (const auto& entry : json.items()) all.push_back(entry.key());
    return all;
  }

  void allow_only(const std::vector<std::string>& known) const {
    for (const std::string& key : keys()) {
      if (std::ranges::count(known, key) == 0 && (*this)[key].is_set()) {
        (*this)[key].refuse("is not supported here; expected one of " + runtime::joined(known, ", "));
      }
    }
  }

  std::string text(const std::string& expected) const {
    if (json.is_null() || json.is_structured()) {
      refuse((json.is_null() ? "is missing; expected " : "is not a single value; expected ") + expected);
    }
    return json.is_string() ? json.get<std::string>() : json.dump();
  }

  std::string word(const std::vector<std::string>& choices) const {
    const std::string expected = "one of " + runtime::joined(choices, ", "), found = text(expected);
    if (std::ranges::count(choices, found) == 0) refuse(in_quotes(found) + " is not supported; expected " + expected);
    return found;
  }

  std::string name(const TextRule& rule) const {
    const std::string found = text(std::string(rule.expected));
    if (!rule.matches(found)) refuse(in_quotes(found) + " does not fit; expected " + std::string(rule.expected));
    return found;
  }

  std::set<std::string> names(const TextRule& rule = object_rules::name()) const {
    if (!json.is_array() || json.empty()) refuse(std::string(is_set() ? "is not a list" : "is missing") + "; expected a list of names");
    std::set<std::string> all;
    for (const Json& item : json) all.insert(ChaosField{manifest, item, path}.name(rule));
    return all;
  }

  std::uint32_t number(std::uint32_t min, std::uint32_t max) const {
    const std::string expected = "a whole number from " + std::to_string(min) + " to " + std::to_string(max);
    const auto found = parse_count(text(expected)).value;
    if (!found || *found < min || *found > max) refuse("is " + in_quotes(text("")) + "; expected " + expected);
    return *found;
  }

  Ratio percentage() const {
    const std::string expected = "a percentage from 0 to 100";
    const auto found = parse_ratio(text(expected) + "%").value;
    if (!found) refuse("is " + in_quotes(text("")) + "; expected " + expected);
    return *found;
  }

  Duration duration(bool zero_allowed = false) const {
    const std::string expected = "a duration such as 30s or 100ms", written = text(expected);
    const auto found = guess_time_span(written == "0" ? "0s" : written).value;
    if (!found || !found->multiples.empty() || (found->is_zero() && !zero_allowed)) {
      refuse("is " + in_quotes(written) + "; expected " + expected);
    }
    return found->fixed;
  }
};

}  // namespace skidpad::scenario
