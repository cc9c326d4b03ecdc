/// @file policies.hpp
/// ValidatingAdmissionPolicies: expressions that deny a write, warn about it or only audit it.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

bool has_policies(const Store& store);
/// Throws ApiError if a bound policy denies the write; its warnings go into the request.
/// @param operation  CREATE, UPDATE or DELETE
/// @param object     null on deletion
/// @param old        null on creation
void admit_by_policies(ServerContext& context, Request& request, const char* operation, const Json& object, const Json& old);

}  // namespace skidpad::fakes::kube_apiserver
