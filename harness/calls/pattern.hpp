/// @file pattern.hpp
/// Which calls a rule is about. Scenarios spell that in three ways. Pure.
#pragma once

#include <optional>

#include "harness/calls/call.hpp"

namespace skidpad::calls {

class Pattern {
 public:
  /// As `mishaps` do: "PATCH /api/v1/nodes/*", with `*` for any text.
  static Pattern of_line(std::string line);
  /// As the `calls` of a fault do: "VERB RESOURCE[.GROUP][/SUBRESOURCE]". Without a group, it is about that resource in every group.
  static Pattern of_action(std::string_view action);
  /// As `trial.disturb` does: "VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/]NAME", with `*` for any text in the last part, which is
  /// optional. Without a group, it is about the core group.
  static Pattern of_object(std::string_view text);

  bool matches(const Call& call) const;

 private:
  bool matches_object(const Call& call) const;

  std::string line_;
  std::string verb_, resource_, subresource_;
  std::optional<std::string> group_, object_;
};

/// A text for Pattern::of_object() that matches the call. A collection has the name `*`, and a name that the server generates ends in it.
std::string text_of(const Call& call);
/// Whether the write changed that field, or one inside it.
bool sets_field(const Call& call, std::string_view path);

}  // namespace skidpad::calls
