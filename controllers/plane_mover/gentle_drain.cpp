#include "controllers/plane_mover/gentle_drain.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

/// Counts the pods themselves: the owner's status lags behind an eviction.
runtime::Task<runtime::Result<bool>> can_be_spared(client::KubernetesClient& api, client::ObjectPointer pod) {
  const std::string kind = runtime::text_at(client::controller_of(*pod), {"kind"}),
                    name = runtime::text_at(client::controller_of(*pod), {"name"});
  if (!client::is_pod_ready(*pod) || (kind != "ReplicaSet" && kind != "StatefulSet")) co_return true;
  const client::ResourceType& type = kind == "ReplicaSet" ? client::types::replica_sets : client::types::stateful_sets;
  CO_TRY(const Json owner, co_await api.get(type, client::namespace_of(*pod), name));
  client::ListOptions beside;
  beside.namespace_name = client::namespace_of(*pod);
  for (const auto& [label, value] : runtime::find(owner, {"spec", "selector", "matchLabels"}).items()) {
    beside.label_selector += (beside.label_selector.empty() ? "" : ",") + label + "=" + runtime::text_at(value, {});
  }
  CO_TRY(const client::ObjectList pods, co_await api.list(client::types::pods, std::move(beside)));
  const auto serves = [&owner](const client::ObjectPointer& one) {
    return client::is_controlled_by(*one, owner) && client::is_pod_ready(*one) && !client::is_deleting(*one);
  };
  co_return std::ranges::count_if(pods.items, serves) >= runtime::integer_at(owner, {"spec", "replicas"}, 1);
}

}  // namespace

runtime::Task<runtime::Result<std::string>> drain_gently(client::KubernetesClient& api, PodList pods) {
  std::string waits_for;
  std::set<std::string> owners;
  for (const client::ObjectPointer& pod : pods) {
    const std::string name = "pod " + client::key_of(*pod), owner = runtime::text_at(client::controller_of(*pod), {"uid"});
    if (owner.empty()) co_return name + " has no controller; delete it to go on";
    if (!owners.insert(owner).second) continue;
    CO_TRY(const bool can_go, co_await can_be_spared(api, pod));
    waits_for = name + (can_go ? " has not left yet; a disruption budget may hold it" : " stays until all its replicas are Ready");
    if (!can_go) continue;
    CO_TRY(co_await evict_pods(api, PodList(1, pod)));
  }
  co_return waits_for;
}

}  // namespace skidpad::controllers::plane_mover
