/// @file removed_api.hpp
/// API versions that a release no longer serves, and who still writes objects through them: after the upgrade those clients would fail.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::version_operator {

struct RemovedApi {
  RemovedApi() {}
  std::string group;
  std::string version;
  std::string resource;
};

/// One line for each client and object, such as "kubectl-edit writes flowschemas/mine as flowcontrol.apiserver.k8s.io/v1beta3". API
/// versions that are already not served are ignored. At most `uses_told_max` lines, for people to read.
inline constexpr std::size_t uses_told_max = 10;
runtime::Task<runtime::Result<std::vector<std::string>>> uses_of(client::KubernetesClient& client, std::vector<RemovedApi> apis);

}  // namespace skidpad::controllers::version_operator
