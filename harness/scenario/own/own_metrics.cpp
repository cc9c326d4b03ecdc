#include "harness/scenario/own/own_metrics.hpp"

#include "harness/cluster/addon_objects.hpp"

namespace skidpad::scenario {
namespace {

using runtime::list_at;
using runtime::text_at;

/// The value of `--name=value` or `--name value`, in any container; "" if there is none.
std::string flag_of_pod(const Json& pod, const std::string& name) {
  std::string previous;
  for (const Json& container : list_at(pod, {"spec", "containers"})) {
    for (const char* list : {"command", "args"}) {
      for (const Json& each : list_at(container, {list})) {
        std::string word = each.get<std::string>();
        if (previous == name) return word;
        if (word.starts_with(name + "=")) return word.substr(name.size() + 1);
        previous = std::move(word);
      }
    }
  }
  return "";
}

/// ":8080"; "" for none.
std::string metrics_address_of(const Json& pod) {
  if (const std::string port = client::annotation(pod, "prometheus.io/port"); !port.empty()) return ":" + port;
  for (const Json& container : list_at(pod, {"spec", "containers"})) {
    for (const Json& port : list_at(container, {"ports"})) {
      if (text_at(port, {"name"}).find("metrics") != std::string::npos) {
        return ":" + std::to_string(runtime::integer_at(port, {"containerPort"}));
      }
    }
  }
  for (const char* flag : {"--secure-listen-address", "--metrics-bind-address", "--metrics-addr"}) {  // the first is kube-rbac-proxy's
    if (std::string address = flag_of_pod(pod, flag); !address.empty()) return address;
  }
  return "";
}

}  // namespace

std::optional<workload::ScrapeTarget> metrics_of_pod(const Json& pod) {
  const auto bound = runtime::parse_endpoint(metrics_address_of(pod));
  if (!bound || bound.value().port == 0 || bound.value().address == "127.0.0.1") return std::nullopt;
  workload::ScrapeTarget target{.at = {text_at(pod, {"status", "podIP"}), bound.value().port},
                                .pod = client::name_of(pod),
                                .namespace_name = client::namespace_of(pod)};
  const std::string path = client::annotation(pod, "prometheus.io/path"), scheme = client::annotation(pod, "prometheus.io/scheme"),
                    secure = flag_of_pod(pod, "--metrics-secure");
  if (path.starts_with('/') &&
      std::ranges::all_of(path, [](unsigned char c) { return std::isalnum(c) != 0 || c == '/' || c == '-' || c == '_'; })) {
    target.path = path;
  }
  target.tls = scheme.empty() ? secure == "true" || (secure != "false" && target.at.port % 1000 == 443) : scheme == "https";
  return target;
}

runtime::Task<runtime::Result<std::string>> make_metrics_reader(client::KubernetesClient& admin) {
  const std::string name = "metrics-reader", role_name = "skidpad:" + name;
  const Json rule = {{"nonResourceURLs", Json::array({"/metrics"})}, {"verbs", Json::array({"get"})}};
  const Json role = {{"apiVersion", "rbac.authorization.k8s.io/v1"},
                     {"kind", "ClusterRole"},
                     {"metadata", {{"name", role_name}}},
                     {"rules", Json::array({rule})}};
  const Json request = {{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}, {"spec", {{"expirationSeconds", 24 * 3600}}}};
  CO_TRY(co_await admin.create(client::types::service_accounts, cluster::service_account(name)));
  CO_TRY(co_await admin.create(client::types::cluster_roles, role));
  CO_TRY(co_await admin.create(client::types::cluster_role_bindings, cluster::service_account_binding(name, role_name)));
  CO_TRY(const Json granted, co_await admin.subresource("POST", client::types::service_accounts, "kube-system", name, "token", request));
  co_return text_at(granted, {"status", "token"});
}

}  // namespace skidpad::scenario
