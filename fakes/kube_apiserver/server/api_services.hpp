/// @file api_services.hpp
/// APIServices: one object for each group and version that this server serves, built in or by a custom resource definition.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

inline constexpr const char* api_services_prefix = "/registry/apiregistration.k8s.io/apiservices/";

class SystemObjects;

std::vector<Json> built_in_api_services();
/// Those that no other server answers are, from the beginning.
void say_whether_available(Json& api_service, const std::string& now);
/// Follows the definitions: adds what they serve, takes away what no definition serves any more, and says of all that is served here that
/// it is.
Task<void> settle_api_services(ServerContext& context, SystemObjects& objects);

}  // namespace skidpad::fakes::kube_apiserver
