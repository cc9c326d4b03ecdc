/// @file problem.hpp
/// What is wrong with a file of a catalog, in the words that users see.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "harness/catalog/yaml_tree.hpp"

namespace skidpad::catalog {

struct Problem {
  std::string file;         ///< relative to the catalog's folder
  std::size_t line = 0;     ///< 0: the file as a whole
  std::string field;        ///< "questions[2].type"; "" where there is none
  std::string what;
  bool is_warning = false;  ///< Rancher reads it unambiguously, but probably not as its author meant
};
/// "infra-templates/k8s/8/rancher-compose.yml:12: questions[2].type: ..."
std::string to_text(const Problem& problem);

using Problems = std::vector<Problem>;
bool has_errors(const Problems& problems);

/// Reads the fields of one map, and collects what is wrong with them.
class FieldReader {
 public:
  /// @param path  of the map: "questions[2]"; "" for the outermost
  FieldReader(const YamlValue& map, std::string file, std::string path, Problems& problems);

  /// Reading a key marks it as known. check_keys() reports the other keys.
  std::string text(std::string_view key);
  /// For a key that Rancher accepts in several spellings: reads the first one that is present.
  std::string text(std::initializer_list<std::string_view> spellings);
  std::optional<std::int64_t> integer(std::string_view key, std::int64_t least, std::int64_t most);
  std::optional<bool> truth(std::string_view key);
  std::vector<std::string> texts(std::string_view key);
  const YamlValue* value(std::string_view key);
  void check_keys();

  void complain(std::string_view key, std::string what, bool is_warning = false);
  std::string path_of(std::string_view key) const;

 private:
  std::optional<std::string> scalar(std::string_view key);

  const YamlValue& map_;
  std::string file_;
  std::string path_;
  Problems& problems_;
  std::vector<std::string_view> known_;
};

}  // namespace skidpad::catalog
