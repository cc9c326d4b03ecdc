#include "harness/suites/self_hosting/watchers/running_copies.hpp"

namespace skidpad::scenario {

using runtime::Result;
using runtime::Task;

namespace {

Task<Result<client::ObjectList>> system_pods(client::KubernetesClient& api) {
  client::ListOptions options;
  options.namespace_name = "kube-system";
  co_return co_await api.list_all(client::types::pods, std::move(options));
}

}  // namespace

Task<Result<CheckpointParents>> checkpoint_parents(client::KubernetesClient& api) {
  CheckpointParents parents;
  auto pods = co_await system_pods(api);
  if (!pods) co_return pods.error();
  for (const auto& pod : pods.value().items) {
    if (client::annotation(*pod, "checkpointer.alpha.coreos.com/checkpoint") == "true") parents[client::key_of(*pod)] = runtime::text_at(*pod, {"spec", "nodeName"});
  }
  co_return parents;
}

bool is_unsettled(const Json& pod, bool has_checkpoints) {
  const std::string parent = client::annotation(pod, "checkpointer.alpha.coreos.com/checkpoint-of");
  const bool copy = !parent.empty() && !parent.starts_with("pod-checkpointer");
  const bool stands_in = client::labels_of(pod).contains("skidpad.dev/rescue-of");
  const bool temporary = runtime::text_at(client::labels_of(pod), {"component"}).starts_with("bootstrap-");
  return copy || stands_in || temporary || (has_checkpoints && !client::is_pod_ready(pod) && !client::is_pod_finished(pod));
}

Task<Result<std::vector<std::string>>> running_copies(client::KubernetesClient& api, client::machines::MachineProviderClient& machines, const CheckpointParents& before) {
  auto pods = co_await system_pods(api);
  if (!pods) co_return pods.error();
  CheckpointParents gone = before;
  std::vector<std::string> copies;
  for (const auto& pod : pods.value().items) {
    if (is_unsettled(*pod, !before.empty())) copies.push_back(client::key_of(*pod));
    if (!client::is_pod_finished(*pod)) gone.erase(client::key_of(*pod));
  }
  for (const auto& [key, node] : gone) {
    std::string name = key;
    std::replace(name.begin(), name.end(), '/', '-');
    const std::string path = "/etc/kubernetes/inactive-manifests/" + name + ".json";
    auto left = co_await machines.read_file(node, path);
    if (left) copies.push_back(node + ":" + path);
  }
  std::set<std::string> nodes;
  for (const auto& [key, node] : before) nodes.insert(node);
  for (const std::string& node : nodes) {
    auto temporary = co_await machines.list_files(node, "/etc/kubernetes/bootstrap-secrets");
    if (!temporary) co_return temporary.error();
    for (const auto& [path, mode] : temporary.value()) copies.push_back(node + ":" + path);
  }
  co_return copies;
}

}  // namespace skidpad::scenario
