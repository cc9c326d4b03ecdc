#include "controllers/version_operator/static_pod_exchange.hpp"

#include <algorithm>

#include "harness/client/kubernetes/emulated_version.hpp"

namespace skidpad::controllers::version_operator {

using client::ObjectPointer;
using runtime::success;

namespace {
constexpr char control_plane_label[] = "node-role.kubernetes.io/control-plane";
constexpr char kubeadm_api_server_annotation[] = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
constexpr char coming_image_annotation[] = "skidpad.dev/coming-image";
constexpr char coming_emulation_annotation[] = "skidpad.dev/coming-emulated-version";
}  // namespace

Task<Result<Component>> StaticPodExchange::look(Nodes nodes) {
  client::ListOptions of_component;
  of_component.namespace_name = system_namespace;
  of_component.label_selector = "tier=control-plane,component=" + name();
  auto pods = co_await client_.list(client::types::pods, std::move(of_component));
  if (!pods) co_return pods.error();
  Component component;
  component.name = name();
  component.kind = "StaticPod";
  component.wanted = std::size_t(std::count_if(
      nodes.begin(), nodes.end(), [](const ObjectPointer& node) { return client::labels_of(*node).contains(control_plane_label); }));
  question_.oldest_kubelet = oldest_kubelet(nodes);
  kubeadm_api_servers_.clear();
  for (const ObjectPointer& pod : pods.value().items) {
    if (!client::annotations_of(*pod).contains("kubernetes.io/config.mirror")) continue;
    Instance instance = co_await instance_of(client_, pod, question_);
    instance = co_await behind_mirror(pod, std::move(instance), question_);
    if (client::annotations_of(*pod).contains(kubeadm_api_server_annotation)) {
      kubeadm_api_servers_[instance.name] = pod;
      instance = co_await as_noted(pod, std::move(instance));
    }
    component.owner_emulates = component.owner_emulates || client::emulates_for_its_owner(*pod, name());
    component.instances.push_back(std::move(instance));
  }
  co_return component;
}

Task<Result<void>> StaticPodExchange::offer(PodProgram) { co_return success(); }
Task<Result<void>> StaticPodExchange::put_back() { co_return success(); }

Task<Result<void>> StaticPodExchange::replace(Instance instance, PodProgram program) {
  const ObjectPointer mirror = kubeadm_api_servers_.contains(instance.name) ? kubeadm_api_servers_.at(instance.name) : nullptr;
  // A note is made before the file changes, and corrected only afterwards: a leader that dies in between never hides a bad release from the
  // next one.
  const bool is_noted = mirror && client::annotations_of(*mirror).contains(coming_image_annotation);
  if (mirror && !is_noted) {
    CO_TRY(co_await note(mirror, program));
  }
  auto exchanged = co_await provider_.exchange_static_pod(instance.node, name(), program);
  if (!exchanged) co_return exchanged.error();
  if (is_noted) co_return co_await note(mirror, program);
  co_return success();
}

Task<Instance> StaticPodExchange::as_noted(ObjectPointer mirror, Instance instance) {
  const std::string image = client::annotation(*mirror, coming_image_annotation);
  if (image.empty() || instance.serves) co_return instance;
  const auto machine = co_await provider_.get(instance.node);
  if (machine && machine.value().state == client::machines::MachineState::off) co_return instance;  // that says nothing about the release
  instance.image = image;
  instance.version = version_of_image(image);
  instance.emulated = client::annotation(*mirror, coming_emulation_annotation);
  instance.is_ready = false;
  instance.restarts = 0;
  instance.locks_kubelet_out = true;
  instance.trouble = "its kubelet has not reported the new pod";
  co_return instance;
}

Task<Result<void>> StaticPodExchange::note(ObjectPointer mirror, PodProgram program) {
  const std::string image = runtime::text_at(container_of(runtime::find(*mirror, {"spec"}), name()), {"image"});
  const bool is_shown =
      image == program.image && client::annotation(*mirror, client::emulated_version_annotation) == program.emulated_version;
  Json patch = Json::object();
  patch["metadata"]["uid"] = client::uid_of(*mirror);  // do not patch a newer pod of the same name
  patch["metadata"]["annotations"][coming_image_annotation] = is_shown ? Json() : Json(program.image);
  patch["metadata"]["annotations"][coming_emulation_annotation] = is_shown ? Json() : Json(program.emulated_version);
  auto patched =
      co_await client_.patch(client::types::pods, system_namespace, client::name_of(*mirror), client::PatchType::merge, std::move(patch));
  if (!patched) co_return patched.error();
  co_return success();
}

}  // namespace skidpad::controllers::version_operator
