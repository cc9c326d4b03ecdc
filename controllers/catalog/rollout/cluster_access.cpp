#include "controllers/catalog/rollout/cluster_access.hpp"

#include <algorithm>

#include "controllers/catalog/cluster_template.hpp"
#include "controllers/common/health/health_check.hpp"
#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/client/machines/machine_kit.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog {

using runtime::Task;

namespace {

/// Pods are listed after the objects whose statuses refer to them.
const std::vector<client::ResourceType>& rollout_types() {
  static const client::ResourceType policies{"skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced};
  static const std::vector<client::ResourceType> all{client::cluster_topologies, types::cluster_versions,    policies,
                                                     health::health_checks,      client::types::deployments, client::types::daemon_sets,
                                                     client::types::pods,        client::types::nodes};
  return all;
}

}  // namespace

Task<Result<ObservedCluster>> ClusterAccess::look() {
  ObservedCluster observation;
  for (const client::ResourceType& type : rollout_types()) {
    client::ListOptions options;
    if (type.scope == client::Scope::namespaced) options.namespace_name = "kube-system";
    const auto listed = co_await client_.list(type, std::move(options));
    // The cluster has no plane mover.
    if (!listed && listed.error().code == runtime::ErrorCode::not_found && type == client::cluster_topologies) continue;
    if (!listed) co_return listed.error();
    for (const client::ObjectPointer& object : listed.value().items) observation.objects[type.kind][client::name_of(*object)] = object;
  }
  CO_TRY(co_await look_at_kubelets(observation));
  co_return observation;
}

Task<Result<void>> ClusterAccess::look_at_kubelets(ObservedCluster& observation) {
  CO_TRY(const auto machines, co_await provider_.list());
  if (machines.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "the machine provider lists no machine at all");
  client::ListOptions of_nodes;
  of_nodes.namespace_name = "kube-node-lease";
  CO_TRY(const auto leases, co_await client_.list(client::types::leases, std::move(of_nodes)));
  std::map<std::string, std::string> renewed;
  for (const client::ObjectPointer& lease : leases.items) {
    renewed[client::name_of(*lease)] = runtime::text_at(*lease, {"spec", "renewTime"});
  }
  const auto before = std::exchange(kubelets_, {});
  for (const client::machines::Machine& machine : machines) {
    const std::string& name = machine.spec.name;
    const auto unit = std::ranges::find(machine.spec.units, "kubelet", &client::machines::MachineUnit::name);
    if (unit == machine.spec.units.end() || observation.find("Node", name).is_null()) continue;
    FirstObservation& first = kubelets_[name] = {template_flags_of(*unit), renewed[name]};
    if (before.contains(name) && before.at(name).flags == first.flags) first = before.at(name);
    observation.kubelets[name] = {.flags = first.flags,
                                  .is_off = machine.state != client::machines::MachineState::running,
                                  .has_reported = renewed[name] != first.renewed};
  }
  co_return runtime::success();
}

Task<Result<void>> ClusterAccess::carry_out(Outcome outcome) {
  for (const FlagWrite& change : outcome.flags) {
    if (written_.contains(change)) continue;
    const auto written = co_await write(change);
    if (!written) co_return written.error();
    written_.insert(change);
  }
  for (const ObjectWrite& change : outcome.objects) {
    const auto written = co_await write(change);
    if (!written) co_return written.error();
  }
  for (const Placement& placement : outcome.placements) CO_TRY(co_await place(placement));
  co_return runtime::success();
}

Task<Result<Json>> ClusterAccess::write(ObjectWrite change) {
  const client::ResourceType& type = *std::ranges::find(rollout_types(), change.kind, &client::ResourceType::kind);
  if (change.verb == ObjectWrite::Verb::create) return client_.create(type, std::move(change.object));
  if (change.verb == ObjectWrite::Verb::update) return client_.update(type, std::move(change.object));
  client::DeleteOptions as_seen;
  as_seen.uid = client::uid_of(change.object);
  as_seen.propagation = client::Propagation::background;
  return client_.remove(type, client::namespace_of(change.object), client::name_of(change.object), as_seen);
}

Task<Result<client::machines::Machine>> ClusterAccess::write(FlagWrite change) {
  if (change.component == "kubelet") return provider_.exchange_unit(change.node, change.component, "", change.flags);
  client::machines::PodProgram program("");
  program.template_flags = change.flags;
  return provider_.exchange_static_pod(change.node, change.component, program);
}

Task<Result<void>> ClusterAccess::place(Placement placement) {
  client::machines::Reconfiguration change;
  if (placement.model.empty()) {
    change.stop.push_back(placement.component);
  } else {
    CO_TRY(const client::machines::Machine model, co_await provider_.get(placement.model));
    CO_TRY(const auto files, co_await portable_programs(provider_, model));
    const auto pod = std::ranges::find(files, client::machines::static_pod_path(placement.component), &client::machines::MachineFile::path);
    if (pod != files.end()) change.start[placement.component] = pod->content;
  }
  client::machines::ConfigurationClient configuration(provider_);
  co_return co_await configuration.change(placement.node, std::move(change));
}

}  // namespace skidpad::controllers::catalog
