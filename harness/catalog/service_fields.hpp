/// @file service_fields.hpp
/// All fields that the rendered files give one service, and a record of which ones a cluster applies.
/// Promise: a field counts as untested until it is marked as applied.
#pragma once

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {

struct CommandWord {
  std::string text;
  SourceLine source;
};

class ServiceFields {
 public:
  /// Adds what one file says. A later file wins.
  void read(const YamlValue& service, const std::string& file);
  void add(const std::string& field, SourceLine source, std::string text = "");

  /// Each of these functions also covers the nested fields. Leaving out wins over applying.
  void apply(const std::string& field);
  void leave_out(const std::string& field, const std::string& reason);
  /// @param otherwise  the reason for fields that were neither applied nor left out
  std::vector<Untested> untested(const std::string& service, const std::string& otherwise) const;

  /// The text of a scalar field; empty if there is none.
  std::string text(const std::string& field) const;

  std::vector<CommandWord> entrypoint, command;
  std::map<std::string, std::string> environment;
  std::map<std::string, SourceLine> lines;

 private:
  struct Field {
    std::string text, reason;
    bool is_applied = false;
  };
  void read_nested(const std::string& field, const YamlEntry& entry, const std::string& file);
  void read_pairs(const YamlEntry& pairs, const std::string& file);
  std::vector<Field*> within(const std::string& field);

  std::map<std::string, Field> fields_;
};

/// Splits at white space outside of quotes, as Compose does with a command that is one text.
std::vector<std::string> split_command(std::string_view text);

}  // namespace skidpad::catalog
