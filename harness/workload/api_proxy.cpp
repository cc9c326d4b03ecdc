#include "harness/workload/api_proxy.hpp"

namespace skidpad::workload {
namespace {

Task<Result<void>> get_through_api(client::KubernetesClient& api, std::string path) {
  CO_TRY(co_await api.raw("GET", std::move(path)));
  co_return runtime::success();
}

class ProxiedRegisters final : public Registers {
 public:
  ProxiedRegisters(Runtime& runtime, const client::Kubeconfig& config, std::string service_path, Duration timeout)
      : api_(runtime, config, {.user_agent = "skidpad-traffic", .request_timeout = timeout}),
        keys_path_(std::move(service_path) + "/kv/") {}
  std::string target() const override { return "kv"; }

  Task<Result<std::int64_t>> put(std::string key, std::string value) override {
    CO_TRY(co_await api_.raw("PUT", keys_path_ + key, std::move(value), "text/plain"));
    co_return std::int64_t{0};
  }

  Task<Result<std::optional<std::string>>> get(std::string key) override {
    auto answer = co_await api_.raw("GET", keys_path_ + key);
    if (answer) co_return std::optional<std::string>(std::move(answer.value()));
    // A 404 from the API server itself has a reason; one from the workload has none.
    if (answer.error().code == runtime::ErrorCode::not_found && answer.error().reason.empty()) co_return std::optional<std::string>();
    co_return answer.error();
  }

 private:
  client::KubernetesClient api_;
  std::string keys_path_;
};

}  // namespace

std::string proxy_path_of_service(const std::string& namespace_name, const std::string& service) {
  return client::types::services.path(namespace_name, service) + ":http/proxy";
}

Question make_proxied_question(Runtime& runtime, const client::Kubeconfig& config, std::string path) {
  auto api = std::make_shared<client::KubernetesClient>(runtime, config, client::ClientOptions{.user_agent = "skidpad-probe"});
  return [api = std::move(api), path = std::move(path)] { return get_through_api(*api, path); };
}

std::unique_ptr<Registers> make_proxied_registers(Runtime& runtime, const client::Kubeconfig& config, std::string service_path,
                                                  Duration timeout) {
  return std::make_unique<ProxiedRegisters>(runtime, config, std::move(service_path), timeout);
}

}  // namespace skidpad::workload
