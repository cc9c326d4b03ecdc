#include "harness/scenario/own/proxy_bypass.hpp"

#include "harness/client/kubernetes/fixed_service.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::scenario {
namespace {

void add_direct_calls(const std::string& body, DirectCalls& all) {
  const auto answer = runtime::parse_json(body);
  if (!answer || !answer.value().is_object()) return;
  for (const auto& [pod, last] : answer.value().items()) {
    DirectCall call{runtime::printable(runtime::text_at(last, {"call"}))};
    if (runtime::parse_rfc3339(runtime::text_at(last, {"at"}), call.at)) all.emplace(pod, std::move(call));
  }
}

}  // namespace

Task<runtime::Result<std::string>> serve_proxy_by_name(RunContext& run, std::size_t number, runtime::Endpoint proxy) {
  constexpr int https_port = 443;
  const std::string name = "skidpad-proxy-" + std::to_string(number);
  const std::string space = run.driver.existing() != nullptr ? run.plan.workload_namespace : "kube-system";
  CO_TRY(co_await run.admin->create(client::types::endpoint_slices, client::fixed_endpoint_slice(space, name, proxy.address, proxy.port)));
  CO_TRY(const Json stored, co_await run.admin->create(client::types::services, client::fixed_service(space, name, https_port)));
  co_return runtime::text_at(stored, {"spec", "clusterIP"});
}

Task<std::optional<DirectCalls>> ask_for_direct_calls(RunContext& run) {
  const std::vector<std::string> servers = run.admin->config().servers;
  const runtime::Duration patience = std::chrono::seconds(servers.size() == 1 ? 20 : 5);  // one of several servers may be on a lost node
  std::optional<DirectCalls> found;
  for (const std::string& server : servers) {
    client::Kubeconfig config = run.admin->config();
    config.servers = {server};
    client::KubernetesClient one(run.runtime, std::move(config));
    const auto body = co_await runtime::with_timeout(run.runtime, patience, one.raw("GET", "/debug/direct-calls"));
    const bool has_answered =
        body || body.error().code == runtime::ErrorCode::not_found || body.error().code == runtime::ErrorCode::forbidden;
    if (has_answered && !found) found.emplace();
    if (body) add_direct_calls(body.value(), *found);
  }
  co_return found;
}

}  // namespace skidpad::scenario
