#include "controllers/health_checker/caches.hpp"

namespace skidpad::controllers::health_checker {

Caches::Caches(client::InformerSet& informers)
    : api(informers.client()),
      checks(informers.informer(health::health_checks, promptly())),
      pods(informers.informer(client::types::pods, promptly())),
      nodes(informers.informer(client::types::nodes, promptly())),
      deployments(informers.informer(client::types::deployments, promptly())),
      stateful_sets(informers.informer(client::types::stateful_sets, promptly())),
      daemon_sets(informers.informer(client::types::daemon_sets, promptly())),
      assignments(informers.informer(
          client::types::config_maps,
          promptly({.namespace_name = system_namespace, .label_selector = health::assignment_label, .field_selector = ""}))),
      healer_state(informers.informer(
          client::types::config_maps,
          promptly(
              {.namespace_name = system_namespace, .label_selector = "", .field_selector = "metadata.name=control-plane-healer-state"}))),
      managed_etcds(api, etcd_clusters) {
  pods.add_handler(client::on_any_change([this](const ObjectPointer& pod) {
    if (is_managed_etcd_member(*pod)) has_etcd_member_.set();
  }));
}

Task<void> Caches::watch_etcd_clusters() {
  co_await has_etcd_member_.wait();
  co_await managed_etcds.run();
}

NamespaceView Caches::view_of(const std::string& namespace_name) {
  NamespaceView view;
  view.checks = checks.store().in_namespace(namespace_name);
  view.pods = pods.store().in_namespace(namespace_name);
  view.nodes.insert(nodes.store().objects().begin(), nodes.store().objects().end());
  for (const client::Informer* kind : workloads()) {
    for (const ObjectPointer& workload : kind->store().in_namespace(namespace_name)) {
      view.workloads[kind->type().kind + "/" + client::name_of(*workload)] = workload;
    }
  }
  for (const auto& [key, config_map] : healer_state.store().objects()) {
    const auto state = runtime::parse_json(runtime::text_at(*config_map, {"data", "state.json"}));
    if (state) view.joining_node = runtime::text_at(state.value(), {"replacement", "newMachine"});
  }
  return view;
}

Task<Result<NamespaceView>> Caches::fresh_view_of(std::string namespace_name) {
  NamespaceView view = view_of(namespace_name);
  client::ListOptions here;
  here.namespace_name = namespace_name;
  CO_TRY(client::ObjectList listed_checks, co_await api.list_all(health::health_checks, here));
  view.checks = std::move(listed_checks.items);
  CO_TRY(const client::ObjectList listed_nodes, co_await api.list_all(client::types::nodes));
  for (const ObjectPointer& node : listed_nodes.items) view.nodes[client::name_of(*node)] = node;
  if (!managed_etcds.store().in_namespace(namespace_name).empty()) {
    CO_TRY(const client::ObjectList clusters, co_await api.list_all(etcd_clusters, here));
    for (const ObjectPointer& cluster : clusters.items) view.workloads[etcd_clusters.kind + "/" + client::name_of(*cluster)] = cluster;
  }
  CO_TRY(client::ObjectList listed_pods, co_await api.list_all(client::types::pods, here));
  view.pods = std::move(listed_pods.items);
  co_return view;
}

}  // namespace skidpad::controllers::health_checker
