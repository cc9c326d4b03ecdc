/// @file access_values.hpp
/// The `authorizer` of admission's expressions: authorizer.group('apps').resource('deployments').check('get').allowed() ...
/// Source: the Kubernetes documentation of the authorizer library. Not here: the decisions (Variables::may).
#pragma once

#include "harness/client/cel/cel_program.hpp"

namespace skidpad::client::cel {

/// @param request  of the resource that is admitted: group, resource, subresource, namespace, name
Json authorizer_value(Json request);
/// None if the target is not an authorizer value. Throws CelError for an unknown method.
std::optional<Json> call_access_method(const Json& target, const std::string& name, const std::vector<Json>& arguments,
                                       const AccessCheck& may);

}  // namespace skidpad::client::cel
