#include "harness/fault/component_pods.hpp"

#include "harness/cluster/client_pod_name.hpp"

namespace skidpad::fault {

Task<Result<std::vector<ComponentPod>>> pods_of(Scene scene, Component component, std::vector<TargetMachine> targets) {
  std::vector<ComponentPod> pods;
  const auto add = [&pods](const Json& pod) {
    pods.push_back({client::name_of(pod), client::uid_of(pod), "/registry/pods/" + client::key_of(pod), client::namespace_of(pod)});
  };
  for (const client::ObjectPointer& pod : component.selected) add(*pod);
  if (!pods.empty()) co_return pods;
  const std::string& program = component.program;
  client::ListOptions options;
  options.namespace_name = component.namespace_name;
  CO_TRY(const auto listed, co_await scene.admin.list_all(client::types::pods, std::move(options)));
  for (const client::ObjectPointer& pod : listed.items) {
    const Json& labels = client::labels_of(*pod);
    const bool of_program = program.empty()
                                ? !cluster::is_client_pod(*pod)
                                : runtime::text_at(labels, {"component"}) == program || runtime::text_at(labels, {"app"}) == program;
    const bool of_api = !client::annotations_of(*pod).contains("kubernetes.io/config.mirror") && !client::is_deleting(*pod) &&
                        !client::is_pod_finished(*pod);
    const auto is_its_node = [node = runtime::text_at(*pod, {"spec", "nodeName"})](const TargetMachine& target) {
      return target.name == node;
    };
    if (of_program && of_api && std::any_of(targets.begin(), targets.end(), is_its_node)) add(*pod);
  }
  if (pods.empty()) {
    co_return runtime::Error(runtime::ErrorCode::not_found, "no pod of " + (program.empty() ? component.namespace_name : program) +
                                                                " that the API owns is on the targets");
  }
  co_return pods;
}

}  // namespace skidpad::fault
