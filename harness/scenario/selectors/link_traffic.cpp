#include "harness/scenario/selectors/link_traffic.hpp"

namespace skidpad::scenario {
namespace {

constexpr int witness_target_port = 10250;

Json witness_service() {
  return {{"apiVersion", "v1"},
          {"kind", "Service"},
          {"metadata", {{"generateName", "skidpad-witness-"}, {"namespace", "kube-system"}}},
          {"spec", {{"type", "NodePort"}, {"ports", Json::array({{{"name", "kubelet"}, {"port", witness_target_port}}})}}}};
}

Json witness_endpoints(const std::string& service, const std::string& address) {
  return {{"apiVersion", "discovery.k8s.io/v1"},
          {"kind", "EndpointSlice"},
          {"metadata",
           {{"name", service},
            {"namespace", "kube-system"},
            {"labels", {{"kubernetes.io/service-name", service}, {"endpointslice.kubernetes.io/managed-by", "skidpad.dev"}}}}},
          {"addressType", "IPv4"},
          {"ports", Json::array({{{"name", "kubelet"}, {"port", witness_target_port}}})},
          {"endpoints", Json::array({{{"addresses", Json::array({address})}, {"conditions", {{"ready", true}}}}})}};
}

}  // namespace

Task<void> send_over_link(RunContext& run, fault::TargetMachine from, fault::TargetMachine to, std::shared_ptr<runtime::Event> enough) {
  using namespace std::chrono_literals;
  co_await enough->wait_until(run.runtime, run.runtime.now() + 500ms);
  if (enough->is_set()) co_return;
  const auto service = co_await run.admin->create(client::types::services, witness_service());
  if (!service) co_return;
  const std::string name = client::name_of(service.value());
  (void)co_await run.admin->create(client::types::endpoint_slices, witness_endpoints(name, to.address));
  const auto port =
      static_cast<std::uint16_t>(runtime::integer_at(runtime::list_at(service.value(), {"spec", "ports"}).at(0), {"nodePort"}));
  const runtime::ConnectOptions node_port{.to = {from.address, port}, .timeout = 100ms};
  while (!enough->is_set()) {
    const auto connection = co_await run.runtime.network().connect(node_port);
    co_await run.runtime.sleep_for(20ms);
  }
  (void)co_await run.admin->remove(client::types::endpoint_slices, "kube-system", name);
  (void)co_await run.admin->remove(client::types::services, "kube-system", name);
}

}  // namespace skidpad::scenario
