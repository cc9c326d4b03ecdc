#include "harness/suites/core/watchers/object_inventory.hpp"

namespace skidpad::scenario {

runtime::Task<runtime::Result<suites::core::Inventory>> take_inventory(client::KubernetesClient& api,
                                                                       std::vector<client::ResourceType> more) {
  using namespace client::types;
  std::vector<client::ResourceType> listed = {namespaces,
                                              nodes,
                                              services,
                                              secrets,
                                              config_maps,
                                              service_accounts,
                                              deployments,
                                              daemon_sets,
                                              cluster_roles,
                                              cluster_role_bindings,
                                              pod_disruption_budgets,
                                              custom_resource_definitions};
  for (client::ResourceType& type : more) {
    if (std::ranges::count(listed, type) == 0) listed.push_back(std::move(type));
  }
  suites::core::Inventory inventory;
  for (const client::ResourceType& type : listed) {
    auto found = co_await api.list_all(type);
    if (!found && found.error().code == runtime::ErrorCode::not_found) continue;  // its CRD is gone
    if (!found) co_return found.error();
    for (const auto& object : found.value().items) {
      if (client::is_deleting(*object)) continue;
      const bool is_transient = type == pods || type == jobs || type == replica_sets || type == endpoint_slices || type == leases;
      if (is_transient && !runtime::list_at(*object, {"metadata", "ownerReferences"}).empty()) continue;
      if (runtime::text_at(client::controller_of(*object), {"kind"}) == "Pod" ||
          runtime::find(*object, {"spec"}).contains("ttlSecondsAfterFinished")) {
        continue;
      }
      inventory.objects[type.kind + "/" + client::namespace_of(*object) + "/" + client::name_of(*object)] = client::uid_of(*object);
    }
  }
  co_return inventory;
}

}  // namespace skidpad::scenario
