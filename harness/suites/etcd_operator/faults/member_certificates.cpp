#include "harness/suites/etcd_operator/faults/member_certificates.hpp"

#include "harness/client/etcd/etcd_json.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fault {

runtime::Task<runtime::Result<runtime::TlsClientOptions>> read_member_certificates(client::KubernetesClient& admin) {
  const std::string what = "certificates of the etcd operator's cluster";
  auto secret = co_await admin.get(client::types::secrets, cluster::managed_etcd_namespace,
                                   std::string(cluster::managed_etcd_cluster) + "-client-tls");
  if (!secret) co_return runtime::wrap(secret.error(), what);
  runtime::TlsClientOptions tls;
  for (const auto& [key, file] : {std::pair("etcd-client.crt", &tls.certificate_pem), std::pair("etcd-client.key", &tls.key_pem),
                                  std::pair("etcd-client-ca.crt", &tls.ca_pem)}) {
    if (!runtime::base64_decode(runtime::text_at(secret.value(), {"data", key}), *file)) {
      co_return runtime::Error(runtime::ErrorCode::invalid, what + ": no readable key " + key);
    }
  }
  co_return tls;
}

runtime::Task<client::EtcdClientOptions> member_client_options(client::KubernetesClient& admin, std::vector<std::string> addresses) {
  client::EtcdClientOptions options;
  for (std::string& address : addresses) options.endpoints.push_back({std::move(address), member_client_port});
  if (auto tls = co_await read_member_certificates(admin)) options.tls = std::move(tls.value());
  co_return options;
}

}  // namespace skidpad::fault
