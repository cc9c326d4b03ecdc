#include "harness/suites/self_hosting/watchers/pivot_watch.hpp"

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/self_hosting/events.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

constexpr std::string_view pod_files = "/etc/kubernetes/manifests/bootstrap-";
constexpr runtime::Duration health_time_max = 2s;  // on a busy machine

struct Port {
  std::uint16_t number;
  bool tls;
};
/// Of controller-manager, scheduler and checkpointer.
constexpr Port beside_api_server[] = {{10257, true}, {10259, true}, {9102, false}};

/// A control-plane node's own servers.
class OwnControlPlane {
 public:
  OwnControlPlane(runtime::Runtime& runtime, client::Kubeconfig api_server, const std::string& address) {
    client::ClientOptions options;
    options.user_agent = "skidpad-view";
    options.connect_timeout = options.request_timeout = health_time_max;
    api_server_ = std::make_unique<client::KubernetesClient>(runtime, std::move(api_server), options);
    for (const Port& port : beside_api_server) {
      runtime::HttpClientOptions plain;
      plain.servers.push_back({address, port.number});
      plain.connect_timeout = plain.request_timeout = health_time_max;
      if (port.tls) plain.tls.emplace().insecure = true;
      others_.push_back(std::make_unique<runtime::HttpClient>(runtime, std::move(plain)));
    }
  }

  runtime::Task<bool> is_ready(bool with_others) {
    auto answer = co_await api_server_->raw("GET", "/readyz");
    if (!answer) co_return false;
    for (const auto& other : others_) {
      if (!with_others) break;
      runtime::HttpRequest request;
      request.target = "/healthz";
      auto health = co_await other->request(std::move(request));
      if (!health || health.value().status != 200) co_return false;
    }
    co_return true;
  }

 private:
  std::unique_ptr<client::KubernetesClient> api_server_;
  std::vector<std::unique_ptr<runtime::HttpClient>> others_;
};

}  // namespace

runtime::Task<void> watch_pivot(runtime::Runtime& runtime, client::machines::MachineProviderClient& machines, const cluster::ClusterAssets& assets,
                                history::Recorder& recorder, runtime::Instant start, runtime::Duration interval) {
  std::map<std::string, std::unique_ptr<OwnControlPlane>> nodes;
  std::map<std::string, std::int64_t> before;  // how many temporary pods each node had
  ChangeLog log(runtime, recorder, start);
  for (const cluster::NodePlan* node : assets.plan.control_plane_nodes()) {
    client::Kubeconfig config = assets.admin;
    config.servers = {"https://" + node->address + ":" + std::to_string(assets.plan.apiserver_port)};
    nodes[node->name] = std::make_unique<OwnControlPlane>(runtime, std::move(config), node->address);
  }
  runtime::Instant looked_at = runtime.now();
  for (;;) {
    const runtime::Instant last_look = std::exchange(looked_at, runtime.now());
    std::map<std::string, std::int64_t> temporary;
    bool pivoting = false;
    for (const auto& [node, own] : nodes) {
      auto files = co_await machines.list_files(node, "/etc/kubernetes/manifests");
      if (!files) continue;  // it has no disk yet
      temporary[node] = std::count_if(files.value().begin(), files.value().end(), [&](const auto& file) {
        return file.first.starts_with(pod_files) && !file.first.ends_with("-etcd.yaml");  // the first etcd member has a pivot of its own
      });
      pivoting = pivoting || temporary[node] > 0 || before[node] > 0;
    }
    // Asked after that and told before: who was ready when the temporary one left still is.
    std::map<std::string, bool> ready;
    for (const auto& [node, own] : nodes) ready[node] = co_await own->is_ready(pivoting);
    for (const bool leaving : {false, true}) {
      for (const auto& [node, count] : temporary) {
        suites::self_hosting::Pivot seen{.temporary = count, .ready = ready[node]};
        const bool leaves = count == 0 && before[node] > 0;
        if (leaves != leaving || !log.note(node, seen)) continue;
        before[node] = count;
        if (leaves) seen.since_last_look = runtime.now() - last_look;
        recorder.event(runtime.now() - start, node, std::move(seen));
      }
    }
    co_await runtime.sleep_for(interval);
  }
}

}  // namespace skidpad::scenario
