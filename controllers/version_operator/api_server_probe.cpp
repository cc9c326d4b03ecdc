#include "controllers/version_operator/api_server_probe.hpp"

namespace skidpad::controllers::version_operator {
namespace {

/// Retries, because a single error must not mark a server as down, which would replace it out of order, or a release as bad.
runtime::Task<runtime::Result<std::string>> get_despite_errors(client::KubernetesClient& client, std::string path) {
  constexpr int tries_max = 3;
  auto answer = co_await client.raw("GET", path);
  for (int tries = 1; tries < tries_max && !answer && answer.error().http_status >= 500; ++tries) answer = co_await client.raw("GET", path);
  co_return answer;
}

}  // namespace

ApiServerProbe::ApiServerProbe(runtime::Runtime& runtime, client::Kubeconfig config, runtime::Duration answer_time_max)
    : runtime_(runtime), config_(std::move(config)) {
  options_.user_agent = "version-operator";
  options_.request_timeout = options_.connect_timeout = answer_time_max;
}

runtime::Task<std::optional<ApiServerAnswer>> ApiServerProbe::ask(std::string address, int port, std::optional<Version> oldest_kubelet) {
  const bool plain = !config_.servers.empty() && config_.servers.front().starts_with("http://");
  client::Kubeconfig config = config_;
  config.servers = {(plain ? "http://" : "https://") + address + ":" + std::to_string(port)};
  // Use a new connection each time: another program may hold the port by now.
  client::KubernetesClient client(runtime_, config, options_);
  auto answer = co_await get_despite_errors(client, "/version");
  if (!answer) co_return std::nullopt;
  const auto json = runtime::parse_json(answer.value());
  const auto version = json ? Version::parse(runtime::text_at(json.value(), {"gitVersion"})) : std::nullopt;
  if (!version) co_return std::nullopt;
  ApiServerAnswer said(*version);
  const std::string minor = runtime::text_at(json.value(), {"emulationMinor"});
  if (!minor.empty()) said.emulated = runtime::text_at(json.value(), {"emulationMajor"}) + "." + minor;
  if (oldest_kubelet && *oldest_kubelet < *version) {
    said.fails_kubelets = co_await fails_kubelet(std::move(config), std::move(*oldest_kubelet));
  }
  co_return said;
}

runtime::Task<bool> ApiServerProbe::fails_kubelet(client::Kubeconfig config, Version kubelet) {
  client::ClientOptions options = options_;
  options.user_agent = "kubelet/" + kubelet.text() + " (asked by the version operator)";
  client::KubernetesClient client(runtime_, std::move(config), std::move(options));
  const auto nodes = co_await get_despite_errors(client, "/api/v1/nodes?limit=1");
  co_return !nodes && nodes.error().http_status >= 500;
}

}  // namespace skidpad::controllers::version_operator
