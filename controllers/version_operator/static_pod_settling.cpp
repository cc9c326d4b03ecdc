#include "controllers/version_operator/static_pod_settling.hpp"

namespace skidpad::controllers::version_operator {

runtime::Task<Result<bool>> StaticPodSettling::has_settled(client::ObjectPointer node) {
  if (period_ <= Duration::zero() || !client::labels_of(*node).contains("node-role.kubernetes.io/control-plane")) co_return true;
  const std::string before = std::exchange(state_, "");
  client::ListOptions on_node;
  on_node.namespace_name = system_namespace;
  on_node.label_selector = "tier=control-plane";
  on_node.field_selector = "spec.nodeName=" + client::name_of(*node);
  CO_TRY(const client::ObjectList pods, co_await client_.list(client::types::pods, std::move(on_node)));
  std::string state = client::name_of(*node) + " " + runtime::text_at(*node, {"status", "nodeInfo", "kubeletVersion"});
  for (const client::ObjectPointer& pod : pods.items) {
    state += " " + client::uid_of(*pod);
    const std::string component = runtime::text_at(client::labels_of(*pod), {"component"});
    if (component != "etcd" && component != "kube-apiserver") continue;  // a broken one must not hold up the rollback that fixes it
    const PodQuestion question(component, Duration::zero(), component == "etcd" ? nullptr : probe_);
    const Instance instance = co_await instance_of(client_, pod, question);
    if (!instance.serves) co_return false;
  }
  state_ = std::move(state);
  if (state_ != before) since_ = client_.runtime().now();
  co_return client_.runtime().now() - since_ >= period_;
}

}  // namespace skidpad::controllers::version_operator
