/// @file permission.hpp
/// Whether the user of a request may do what it asks for. All throw ApiError 403 if not.
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Notes the decision for the audit log, too.
void authorize(Authorizer& authorizer, Request& request);
/// A PUT or an apply of an object that does not exist also needs permission to create it.
void authorize_creation(Authorizer& authorizer, const Request& request, const std::string& name);
/// Handles Impersonate-User, -Group, -Uid and -Extra-*. If the user may impersonate that identity, the request continues under it.
void impersonate(Authorizer& authorizer, Request& request);

}  // namespace skidpad::fakes::kube_apiserver
