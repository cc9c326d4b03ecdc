#include "harness/suites/core/watchers/object_inventory.hpp"

namespace skidpad::scenario {

runtime::Task<runtime::Result<suites::core::Inventory>> take_inventory(client::KubernetesClient& api) {
  using namespace client::types;
  const std::vector<client::ResourceType> listed = {namespaces, nodes, services, secrets, config_maps, service_accounts, deployments, daemon_sets,
                                                    cluster_roles, cluster_role_bindings, pod_disruption_budgets, custom_resource_definitions};
  suites::core::Inventory inventory;
  for (const client::ResourceType& type : listed) {
    auto found = co_await api.list_all(type);
    if (!found) co_return found.error();
    for (const auto& object : found.value().items) {
      inventory.objects[type.kind + "/" + client::namespace_of(*object) + "/" + client::name_of(*object)] = client::uid_of(*object);
    }
  }
  co_return inventory;
}

}  // namespace skidpad::scenario
