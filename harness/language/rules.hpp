/// @file rules.hpp
/// What a key of a scenario file accepts, as data: the loader, the JSON Schema and the reference read the same rule.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace skidpad::language {

enum class Need {
  required,
  optional,
  derived  ///< optional, with a default that depends on the rest of the file
};

struct Field {
  std::string_view name;
  Need need;
  std::string_view about;
};

struct CountRule {
  std::uint32_t min = 0;
  std::uint32_t max = 0;
};
struct SpanRule {
  bool floor_allowed = false;
  bool zero_allowed = false;
};
struct AmountRule {
  bool all_allowed = false;
  bool share_allowed = false;
  CountRule count;
};
struct ShareRule {
  bool zero_allowed = false;
};
struct TextRule {
  std::string_view pattern;            ///< anchored, for editors
  bool (*matches)(std::string_view);   ///< accepts the same texts as `pattern`
  std::string_view expected;           ///< "a name such as node-loss"
  bool verbatim = false;               ///< surrounding spaces are kept, and a number or boolean is taken as its literal text
};
/// A text from a fixed set of choices that is not an enum.
struct ChoiceRule {
  std::vector<std::string_view> choices;
  std::string_view expected = "";      ///< if empty, the choices are listed
  std::string_view definition = "";    ///< its name in the JSON Schema, if the schema defines a long list of choices once for all keys
  std::vector<std::string_view> meanings{};  ///< of each choice, for the reference; may be empty
};
/// Booleans, enumerations, targets and records need no rule.
struct Plain {};

template <class ItemRule>
struct ListRule {
  ItemRule item;
  std::size_t items_min = 0;
  std::size_t items_max = 100;
  bool distinct = false;
  bool single_allowed = false;  ///< a single value is accepted as a list of one
};
template <class ItemRule>
struct MapRule {
  TextRule key;
  ItemRule item;
};

TextRule name_rule();         ///< a DNS label
TextRule fault_name_rule();   ///< snake_case
TextRule path_rule();         ///< of a URL
TextRule etcd_version_rule(); ///< three numbers, or one of the words below
inline constexpr std::string_view etcd_version_next = "next", etcd_version_missing = "missing", etcd_version_first = "first";
TextRule object_rule();       ///< a Kubernetes kind

}  // namespace skidpad::language
