/// @file pattern.hpp
/// Patterns that select the calls of a rule. Scenarios write them in three forms. Pure.
#pragma once

#include <optional>

#include "harness/calls/call.hpp"

namespace skidpad::calls {

class Pattern {
 public:
  /// The form in `mishaps`: "PATCH /api/v1/nodes/*", with `*` for any text.
  static Pattern of_line(std::string line);
  /// The form in a fault's `calls`: "VERB RESOURCE[.GROUP][/SUBRESOURCE]". Without a group, it matches that resource in every group.
  static Pattern of_action(std::string_view action);
  /// The form in `trial.disturb`: "VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/]NAME", with `*` for any text in the last part, which is
  /// optional. Without a group, it matches the core group.
  static Pattern of_object(std::string_view text);

  bool matches(const Call& call) const;

 private:
  bool matches_object(const Call& call) const;

  std::string line_;
  std::string verb_, resource_, subresource_;
  std::optional<std::string> group_, object_;
};

/// A text for Pattern::of_object() that matches the call. A collection has the name `*`, and a name that the server generates ends in `*`.
std::string text_of(const Call& call);
/// Whether the write changed that field, or one inside it.
bool sets_field(const Call& call, std::string_view path);

}  // namespace skidpad::calls
