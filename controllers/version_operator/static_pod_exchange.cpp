#include "controllers/version_operator/static_pod_exchange.hpp"

#include <algorithm>

#include "harness/client/kubernetes/emulated_version.hpp"

namespace skidpad::controllers::version_operator {

using client::ObjectPointer;
using runtime::success;

namespace {
constexpr char control_plane_label[] = "node-role.kubernetes.io/control-plane";
}

Task<Result<Component>> StaticPodExchange::look(Nodes nodes) {
  client::ListOptions of_component;
  of_component.namespace_name = system_namespace;
  of_component.label_selector = "tier=control-plane,component=" + name();
  auto pods = co_await client_.list(client::types::pods, std::move(of_component));
  if (!pods) co_return pods.error();
  Component component;
  component.name = name();
  component.kind = "StaticPod";
  component.wanted = std::size_t(std::count_if(nodes.begin(), nodes.end(), [](const ObjectPointer& node) { return client::labels_of(*node).contains(control_plane_label); }));
  question_.oldest_kubelet = oldest_kubelet(nodes);
  for (const ObjectPointer& pod : pods.value().items) {
    if (!client::annotations_of(*pod).contains("kubernetes.io/config.mirror")) continue;
    Instance instance = co_await instance_of(client_, pod, question_);
    instance = co_await behind_mirror(pod, std::move(instance), question_);
    component.owner_emulates = component.owner_emulates || client::emulates_for_its_owner(*pod, name());
    component.instances.push_back(std::move(instance));
  }
  co_return component;
}

Task<Result<void>> StaticPodExchange::offer(PodProgram) { co_return success(); }
Task<Result<void>> StaticPodExchange::put_back() { co_return success(); }

Task<Result<void>> StaticPodExchange::replace(Instance instance, PodProgram program) {
  auto exchanged = co_await provider_.exchange_static_pod(instance.node, name(), std::move(program));
  if (!exchanged) co_return exchanged.error();
  co_return success();
}

}  // namespace skidpad::controllers::version_operator
