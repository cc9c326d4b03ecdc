/// @file api_services.hpp
/// APIServices: one object for each group and version that this server serves, built in or by a custom resource definition.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

inline constexpr const char* api_services_prefix = "/registry/apiregistration.k8s.io/apiservices/";

class SystemObjects;

std::vector<Json> built_in_api_services();
/// Marks a local APIService as Available, which it is from the start. Leaves aggregated ones unchanged.
void say_whether_available(Json& api_service, const std::string& now);
/// Syncs APIServices with the CustomResourceDefinitions: adds those that a definition serves, removes those that none serves any more, and
/// marks all local ones as Available.
Task<void> settle_api_services(ServerContext& context, SystemObjects& objects);

}  // namespace skidpad::fakes::kube_apiserver
