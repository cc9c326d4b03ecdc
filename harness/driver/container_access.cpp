#include "harness/driver/container_access.hpp"

#include "harness/client/kubernetes/pod_shell.hpp"

namespace skidpad::driver {
namespace {

using runtime::text_at;

Task<Result<std::unique_ptr<ContainerShell>>> begin_shell(runtime::Runtime& runtime, OpeningShell opening) {
  CO_TRY(auto streams, co_await opening);
  auto shell = std::make_unique<ContainerShell>(std::move(streams), std::to_string(runtime.wall_now().time_since_epoch().count()));
  const std::vector<ShellFile> no_files;
  CO_TRY(co_await shell->begin(no_files));
  co_return shell;
}

}  // namespace

std::string default_container(const Json& pod) {
  const std::string first = text_at(runtime::list_at(pod, {"spec", "containers"}).front(), {"name"});
  return text_at(client::annotations_of(pod), {"kubectl.kubernetes.io/default-container"}, first);
}

Result<std::string> container_id(const Json& pod, const std::string& container) {
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Json& status : runtime::list_at(pod, {"status", list})) {
      if (text_at(status, {"name"}) == container && status.contains("containerID")) return text_at(status, {"containerID"});
    }
  }
  return runtime::Error(runtime::ErrorCode::not_found, "no container " + container + " runs in the pod");
}

OpeningShell shell_beside_api(Driver& driver, const client::Kubeconfig& admin, const Json& pod, const std::string& container,
                              const std::string& id) {
  if (!is_own_container(id)) return driver.shell_in_container(text_at(pod, {"spec", "nodeName"}), id);
  // Nobody signs the certificate of skidpad's kubelet. A client certificate gives nothing away to an impostor.
  const std::string server = "https://" + text_at(pod, {"status", "hostIP"}) + ":10250";
  const client::Kubeconfig kubelet{
      .servers = {server}, .certificate_pem = admin.certificate_pem, .key_pem = admin.key_pem, .insecure = true};
  return client::open_pod_shell(driver.runtime(), kubelet, client::ExecServer::kubelet, client::split_key(client::key_of(pod)), container);
}

OpeningShell shell_through_api(Driver& driver, const client::Kubeconfig& admin, const Json& pod, const std::string& container) {
  return client::open_pod_shell(driver.runtime(), admin, client::ExecServer::api_server, client::split_key(client::key_of(pod)), container);
}

Task<Result<std::unique_ptr<ContainerShell>>> open_container_shell(Driver& driver, client::KubernetesClient& admin,
                                                                   client::ObjectPointer pod, std::string container) {
  constexpr std::chrono::seconds patience{15};
  runtime::Runtime& runtime = driver.runtime();
  CO_TRY(const std::string id, container_id(*pod, container));
  auto direct = co_await runtime::with_timeout(runtime, patience,
                                               begin_shell(runtime, shell_beside_api(driver, admin.config(), *pod, container, id)));
  if (direct || is_own_container(id)) co_return direct;
  co_return co_await runtime::with_timeout(runtime, patience,
                                           begin_shell(runtime, shell_through_api(driver, admin.config(), *pod, container)));
}

}  // namespace skidpad::driver
