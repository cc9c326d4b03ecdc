#include "harness/cluster/metrics_ports.hpp"

#include "harness/cluster/addon.hpp"

namespace skidpad::cluster {
namespace {

constexpr char metrics_label[] = "skidpad.dev/metrics-of";

}  // namespace

std::vector<Json> metrics_services(const std::vector<Json>& objects) {
  std::vector<Json> services;
  for (const Json& object : objects) {
    const std::string app = runtime::text_at(object, {"spec", "template", "metadata", "labels", "app"});
    const Addon* addon = app.empty() ? nullptr : find_addon(app);
    if (addon == nullptr || addon->metrics_port == 0) continue;
    services.push_back({{"apiVersion", "v1"},
                        {"kind", "Service"},
                        {"metadata", {{"name", app + "-metrics"}, {"namespace", "kube-system"}, {"labels", {{metrics_label, app}}}}},
                        {"spec",
                         {{"type", "NodePort"},
                          {"externalTrafficPolicy", "Local"},
                          {"selector", {{"app", app}}},
                          {"ports", Json::array({{{"port", addon->metrics_port}}})}}}});
  }
  return services;
}

runtime::Task<std::map<std::string, std::uint16_t>> find_metrics_ports(client::KubernetesClient& api) {
  client::ListOptions options;
  options.namespace_name = "kube-system";
  options.label_selector = metrics_label;
  const auto services = co_await api.list(client::types::services, std::move(options));
  std::map<std::string, std::uint16_t> ports;
  if (!services) co_return ports;
  for (const auto& service : services.value().items) {
    for (const Json& port : runtime::list_at(*service, {"spec", "ports"})) {
      ports[runtime::text_at(client::labels_of(*service), {metrics_label})] =
          static_cast<std::uint16_t>(runtime::integer_at(port, {"nodePort"}));
    }
  }
  co_return ports;
}

}  // namespace skidpad::cluster
