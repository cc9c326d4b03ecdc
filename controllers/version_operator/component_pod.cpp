#include "controllers/version_operator/component_pod.hpp"

#include "harness/client/kubernetes/emulated_version.hpp"

namespace skidpad::controllers::version_operator {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

namespace {

int secure_port(const Json& container) {
  constexpr std::string_view flag = "--secure-port=";
  for (const Json& word : list_at(container, {"command"})) {
    if (word.is_string() && word.get<std::string>().starts_with(flag)) return std::atoi(word.get<std::string>().c_str() + flag.size());
  }
  return 6443;
}

/// "1.32" of `--emulated-version=1.32`, `--emulated-version=kube=1.32` or `--emulated-version 1.32`; "" without that flag.
std::string emulated_by_flag(const Json& container) {
  std::string line;
  for (const char* part : {"command", "args"}) {
    for (const Json& word : list_at(container, {part})) line += (word.is_string() ? word.get<std::string>() : "") + " ";
  }
  const std::size_t begin = line.find_first_of("0123456789", line.rfind("--emulated-version"));
  return begin == std::string::npos ? "" : line.substr(begin, line.find_first_of(" ,", begin) - begin);
}

}  // namespace

const Json& container_of(const Json& pod_spec, const std::string& component) {
  static const Json none;
  const Json& containers = list_at(pod_spec, {"containers"});
  for (const Json& container : containers) {
    if (text_at(container, {"name"}) == component) return container;
  }
  return containers.empty() ? none : containers.front();
}

std::optional<Version> oldest_kubelet(const std::vector<client::ObjectPointer>& nodes) {
  std::optional<Version> oldest;
  for (const client::ObjectPointer& node : nodes) {
    const auto version = Version::parse(text_at(*node, {"status", "nodeInfo", "kubeletVersion"}));
    if (version && (!oldest || *version < *oldest)) oldest = version;
  }
  return oldest;
}

runtime::Task<Instance> instance_of(client::KubernetesClient& client, client::ObjectPointer pod, PodQuestion question) {
  const Json& container = container_of(find(*pod, {"spec"}), question.component);
  Instance instance;
  instance.name = client::name_of(*pod);
  instance.uid = client::uid_of(*pod);
  instance.node = text_at(*pod, {"spec", "nodeName"});
  instance.image = text_at(container, {"image"});
  instance.version = version_of_image(instance.image);
  instance.emulated = client::annotation(*pod, client::emulated_version_annotation);
  if (instance.emulated.empty()) instance.owner_emulated = emulated_by_flag(container);
  instance.going = client::is_deleting(*pod);
  for (const Json& status : list_at(*pod, {"status", "containerStatuses"})) {
    if (text_at(status, {"name"}) != text_at(container, {"name"})) continue;
    instance.restarts = runtime::integer_at(status, {"restartCount"});
    instance.runs = find(status, {"state"}).contains("running");
    instance.trouble = text_at(status, {"state", "waiting", "reason"});
  }
  const std::int64_t ready_min = std::chrono::ceil<std::chrono::seconds>(question.ready_min).count();
  instance.is_ready = client::is_pod_ready(*pod);
  instance.serves = !instance.going && client::is_pod_available(*pod, ready_min, client.runtime().wall_now());
  if (!instance.serves || question.probe == nullptr) co_return instance;
  const std::string address = text_at(*pod, {"status", "hostIP"}, text_at(*pod, {"status", "podIP"}));
  const auto answered = co_await question.probe->ask(address, secure_port(container), question.oldest_kubelet);
  // Older API servers do not report their emulated version.
  const bool behaves = answered && (instance.emulated.empty() || answered->emulated.empty() || answered->emulated == instance.emulated);
  instance.serves = behaves && answered->version == instance.version && !answered->fails_kubelets;
  if (!answered) instance.trouble = "does not answer at " + address;
  else if (!behaves) instance.trouble = "behaves as v" + answered->emulated + " and not as v" + instance.emulated;
  else if (answered->fails_kubelets) instance.trouble = "answers kubelets of " + question.oldest_kubelet->text() + " with errors";
  else if (!instance.serves) instance.trouble = "says it is " + answered->version.text();
  co_return instance;
}

runtime::Task<Instance> behind_mirror(client::ObjectPointer pod, Instance instance, PodQuestion question) {
  // Only the kubelet updates ContainersReady. When the kubelet falls silent, the control plane marks just the pod as not Ready.
  const bool is_unreported = !instance.is_ready && client::condition_status(*pod, "ContainersReady") == "True";
  if (question.probe == nullptr || !is_unreported) co_return instance;
  const std::string address = text_at(*pod, {"status", "hostIP"});
  const int port = secure_port(container_of(find(*pod, {"spec"}), question.component));
  const auto answered = co_await question.probe->ask(address, port, question.oldest_kubelet);
  if (!answered || !answered->fails_kubelets) co_return instance;
  instance.version = answered->version;
  instance.locks_kubelet_out = true;
  instance.trouble = "answers its own kubelet with errors";
  co_return instance;
}

}  // namespace skidpad::controllers::version_operator
