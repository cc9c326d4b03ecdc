#include "controllers/common/drain.hpp"

#include "harness/client/kubernetes/daemon_pod.hpp"

namespace skidpad::controllers {
namespace {

constexpr const char* cordoned_by_us = "cordoned";

/// Evicting such a pod would change nothing.
bool stays_with_its_node(const client::ObjectPointer& pod) { return client::comes_back_to_its_node(*pod) || client::is_pod_finished(*pod); }

}  // namespace

Json cordon_patch(const Json& node, const std::string& mark) {
  const bool is_foreign = runtime::bool_at(node, {"spec", "unschedulable"}) && client::annotation(node, mark) != cordoned_by_us;
  Json patch = Json::object();
  patch["metadata"]["annotations"][mark] = is_foreign ? "cordoned-before" : cordoned_by_us;
  patch["spec"]["unschedulable"] = true;
  return patch;
}

Json uncordon_patch(const Json& node, const std::string& mark) {
  Json patch = Json::object();
  patch["metadata"]["annotations"][mark] = nullptr;
  if (client::annotation(node, mark) == cordoned_by_us) patch["spec"]["unschedulable"] = nullptr;
  return patch;
}

runtime::Task<runtime::Result<PodList>> pods_to_drain(client::KubernetesClient& client, std::string node) {
  client::ListOptions on_node;
  on_node.field_selector = "spec.nodeName=" + node;
  CO_TRY(client::ObjectList pods, co_await client.list(client::types::pods, std::move(on_node)));
  std::erase_if(pods.items, stays_with_its_node);
  co_return std::move(pods.items);
}

runtime::Task<runtime::Result<void>> evict_pods(client::KubernetesClient& client, PodList pods) {
  for (const client::ObjectPointer& pod : pods) {
    if (client::is_deleting(*pod)) continue;
    client::DeleteOptions this_one;
    this_one.uid = client::uid_of(*pod);
    const auto evicted = co_await client.evict(client::namespace_of(*pod), client::name_of(*pod), std::move(this_one));
    if (evicted) continue;
    const runtime::Error& error = evicted.error();
    const bool is_gone = error.code == runtime::ErrorCode::not_found || error.code == runtime::ErrorCode::conflict;
    // 429 means that a disruption budget refuses for now. It allows the eviction once another pod is Ready elsewhere.
    if (!is_gone && error.http_status != 429) co_return error;
  }
  co_return runtime::success();
}

runtime::Task<runtime::Result<void>> delete_pods_of(client::KubernetesClient& client, std::string node) {
  client::ListOptions on_node;
  on_node.field_selector = "spec.nodeName=" + node;
  auto pods = co_await client.list(client::types::pods, std::move(on_node));
  if (!pods) co_return pods.error();
  for (const client::ObjectPointer& pod : pods.value().items) {
    client::DeleteOptions at_once;
    at_once.grace_period_seconds = 0;
    at_once.uid = client::uid_of(*pod);
    auto removed = co_await client.remove(client::types::pods, client::namespace_of(*pod), client::name_of(*pod), std::move(at_once));
    if (!removed && removed.error().code != runtime::ErrorCode::not_found && removed.error().code != runtime::ErrorCode::conflict) {
      co_return removed.error();
    }
  }
  co_return runtime::success();
}

}  // namespace skidpad::controllers
