/// @file recorded_call.hpp
/// A recorded call, in the form that patterns and rules match against.
#pragma once

#include "harness/calls/pattern.hpp"
#include "harness/history/controller_calls.hpp"

namespace skidpad::operators {

inline calls::Call as_call(const history::ControllerCall& call) {
  return {.address = call.pod,
          .verb = call.verb,
          .group = call.group,
          .resource = call.resource,
          .subresource = call.subresource,
          .namespace_name = call.namespace_name,
          .name = call.name,
          .generate_name = call.generate_name,
          .changed_fields = call.changed_fields};
}

/// The call's text, as a disturbance names it.
inline std::string call_text(const history::ControllerCall& call) { return calls::text_of(as_call(call)); }
/// "pods", "statefulsets.apps"
inline std::string resource_text(const history::ControllerCall& call) { return as_call(call).resource_in_group(); }

}  // namespace skidpad::operators
