/// @file call_pattern.hpp
/// How a disturbance names a call: "VERB RESOURCE[.GROUP][/SUBRESOURCE] [NAMESPACE/]NAME", with `*` for any text in the last part.
#pragma once

#include "harness/history/controller_calls.hpp"

namespace skidpad::scenario {

/// "pods", "statefulsets.apps"
std::string resource_text(const history::ControllerCall& call);
/// A pattern that matches the call. A collection has the name `*`, and a name that the server generates ends in it.
std::string call_text(const history::ControllerCall& call);
/// A pattern without a namespace or a name matches all.
bool matches_call(std::string_view pattern, const history::ControllerCall& call);
/// Whether the write changed that field, or one inside it.
bool sets_field(std::string_view path, const history::ControllerCall& call);

}  // namespace skidpad::scenario
