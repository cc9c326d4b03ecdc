#include "harness/scenario/running/pod_security.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

constexpr int unprivileged_user_id = 65532;  ///< "nonroot" of the distroless images
constexpr runtime::Duration service_account_wait_max = 30s;

Json with_restricted_pods(Json deployment) {
  Json& pod = deployment["spec"]["template"]["spec"];
  pod["securityContext"] = {{"runAsNonRoot", true},
                            {"runAsUser", unprivileged_user_id},
                            {"runAsGroup", unprivileged_user_id},
                            {"seccompProfile", {{"type", "RuntimeDefault"}}}};
  for (Json& container : pod["containers"]) {
    container["securityContext"] = {{"allowPrivilegeEscalation", false}, {"capabilities", {{"drop", Json::array({"ALL"})}}}};
  }
  return deployment;
}

/// Why the cluster would refuse a pod of the Deployment; "" if it would not.
runtime::Task<std::string> refusal_of_pod(client::KubernetesClient& api, Json deployment) {
  Json pod = deployment["spec"]["template"];
  pod["metadata"]["name"] = client::name_of(deployment);
  pod["metadata"]["namespace"] = client::namespace_of(deployment);
  client::WriteOptions only_asked;
  only_asked.dry_run = true;
  for (const runtime::Instant due = api.runtime().now() + service_account_wait_max;;) {
    const auto created = co_await api.create(client::types::pods, pod, only_asked);
    if (created) co_return "";
    // A new namespace refuses every pod until it has its ServiceAccount, and a server error says nothing about the pod.
    const runtime::Error& error = created.error();
    const bool is_final = (error.code == runtime::ErrorCode::forbidden || error.code == runtime::ErrorCode::invalid) &&
                          error.message.find("error looking up service account") == std::string::npos;
    if (is_final || api.runtime().now() >= due) co_return error.message;
    co_await api.runtime().sleep_for(100ms);
  }
}

}  // namespace

runtime::Task<Json> admissible_deployment(client::KubernetesClient& api, Json deployment) {
  const std::string refusal = co_await refusal_of_pod(api, deployment);
  if (refusal.empty()) co_return deployment;
  Json restricted = with_restricted_pods(deployment);
  if (refusal.find("violates PodSecurity") != std::string::npos) co_return restricted;
  const std::string remaining = co_await refusal_of_pod(api, restricted);  // another policy engine may require the same restrictions
  co_return remaining.empty() ? restricted : deployment;
}

}  // namespace skidpad::scenario
