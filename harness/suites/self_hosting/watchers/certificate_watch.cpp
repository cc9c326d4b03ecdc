#include "harness/suites/self_hosting/watchers/certificate_watch.hpp"

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/shown_certificate.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/self_hosting/events.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

/// By the names that the record gives them.
std::map<std::string, runtime::ConnectOptions> servers_of(const cluster::ClusterAssets& assets) {
  std::map<std::string, runtime::ConnectOptions> servers;
  for (const std::string& url : assets.admin.servers) {
    bool tls = false;
    auto endpoint = client::parse_server_url(url, tls);
    ASSERT(endpoint && tls);
    servers[url].to = endpoint.value();
    servers[url].tls.emplace().ca_pem = assets.admin.ca_pem;
  }
  for (const cluster::NodePlan* node : assets.plan.etcd_nodes()) {
    runtime::ConnectOptions& options = servers["etcd on " + node->name];
    options.to = {node->address, 2379};
    options.tls = runtime::TlsClientOptions{.ca_pem = assets.etcd_ca_pem, .certificate_pem = assets.etcd_client_certificate_pem, .key_pem = assets.etcd_client_key_pem};
  }
  for (auto& [name, options] : servers) options.timeout = 1s;
  return servers;
}

runtime::Task<suites::self_hosting::CertificateShown> shake_hands(runtime::Runtime& runtime, runtime::ConnectOptions options, runtime::WallTime run_began) {
  suites::self_hosting::CertificateShown shown;
  auto connection = co_await runtime.network().connect(std::move(options));
  const auto* shows = connection ? dynamic_cast<const runtime::ShowsCertificate*>(connection.value().get()) : nullptr;
  ASSERT(!connection || shows != nullptr);
  const auto server = shows != nullptr ? runtime.pki().read_certificate(shows->shown_certificate()) : runtime::Result<runtime::CertificateFacts>(connection.error());
  if (server) {
    shown.begins = std::chrono::round<std::chrono::seconds>(server.value().not_before - run_began).count();
    shown.ends = std::chrono::round<std::chrono::seconds>(server.value().not_after - run_began).count();
  } else {
    shown.error = server.error().message;
  }
  co_return shown;
}

}  // namespace

runtime::Task<void> watch_certificates(runtime::Runtime& runtime, const cluster::ClusterAssets& assets, history::Recorder& recorder, runtime::Instant start) {
  const runtime::WallTime run_began = runtime.wall_now() - (runtime.now() - start);
  const auto servers = servers_of(assets);
  ChangeLog log(runtime, recorder, start);
  for (;;) {
    const runtime::Instant next = runtime.now() + 1s;
    for (const auto& [server, options] : servers) {
      auto shown = co_await shake_hands(runtime, options, run_began);
      for (const cluster::NodePlan& node : assets.plan.nodes) {
        if (node.address == options.to.address) shown.node = node.name;
      }
      log.tell(server, std::move(shown));
    }
    co_await runtime.sleep_until(std::max(next, runtime.now()));
  }
}

}  // namespace skidpad::scenario
