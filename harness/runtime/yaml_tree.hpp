/// @file yaml_tree.hpp
/// Reads YAML into trees of texts, each with its place in the file. Manifests, templates and scenarios are all read by this. Hides
/// yaml-cpp. Promise: nothing is converted, so 1.10, `off` and repeated keys stay as written. Depth and size are bounded, also after
/// aliases are followed.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::runtime {

/// In lines and characters, both from 1.
struct YamlPosition {
  std::size_t line = 1;
  std::size_t column = 1;
  friend bool operator==(const YamlPosition&, const YamlPosition&) = default;
};

struct YamlEntry;

struct YamlValue {
  enum class Kind {
    null,
    scalar,
    list,
    map
  };
  Kind kind = Kind::null;
  YamlPosition position;
  std::string text;                ///< of a scalar
  bool is_quoted = false;          ///< of a scalar: quoted, a block or tagged !!str, so certainly text
  std::vector<YamlEntry> entries;  ///< of a list (without keys) or a map, in the order of the file
  std::string tag;                 ///< such as "tag:yaml.org,2002:int"; "" if none is written

  /// Null unless this is a map with that key.
  const YamlEntry* find(std::string_view key) const;
  YamlEntry* find(std::string_view key);
  const YamlValue* find_value(std::string_view key) const;

  bool is_map() const { return kind == Kind::map; }
  bool is_list() const { return kind == Kind::list; }
  bool is_scalar() const { return kind == Kind::scalar; }
};

struct YamlEntry {
  std::string key;
  YamlPosition key_position;
  YamlValue value;
  bool is_key_quoted = false;
};

struct YamlError {
  enum class Cause {
    syntax,
    stray_sign,  ///< a comma or question mark outside any document
    structure    ///< too deep, too large, or a key that is not text
  };
  Cause cause = Cause::syntax;
  YamlPosition position;
  std::string what;
};

/// A key or value that the reader has reached, and not yet added to the tree.
struct YamlNode {
  const YamlValue& value;              ///< without entries
  std::span<const YamlValue> parents;  ///< outermost first; the last entry of each leads to a value, and a key has no entry yet
  std::string_view source;             ///< the file from here to its end
  std::size_t document_index = 0;
  YamlPosition document_position;
  bool is_key = false;
  bool has_anchor = false;
};

/// Lets a format accept less than YAML: it throws at the first node that it refuses. It sees anchors, but not their aliases.
using YamlCheck = std::function<void(const YamlNode&)>;

/// One tree for each document, empty ones included. Throws YamlError, and whatever `check` throws.
/// @param text        valid UTF-8 without zero bytes, as plain_text.hpp makes it
/// @param values_max  a bound on scalars, lists and maps after aliases are followed
std::vector<YamlValue> read_yaml_trees(const std::string& text, std::size_t values_max, const YamlCheck& check = {});

}  // namespace skidpad::runtime
