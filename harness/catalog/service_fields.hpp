/// @file service_fields.hpp
/// All that the rendered files say of one service, and an account of what a cluster takes from it.
/// Promise: a field is untested until somebody says that it is applied.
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

  /// Each of these covers the fields within that one, too. Leaving out wins over applying.
  void apply(const std::string& field);
  void leave_out(const std::string& field, const std::string& reason);
  /// @param otherwise  the reason for the fields that nobody has spoken of
  std::vector<Untested> untested(const std::string& service, const std::string& otherwise) const;

  /// Of a scalar; empty if there is none.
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
