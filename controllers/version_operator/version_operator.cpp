#include "controllers/version_operator/version_operator.hpp"

#include "controllers/version_operator/node_exchange.hpp"
#include "controllers/version_operator/operator.hpp"
#include "controllers/version_operator/static_pod_exchange.hpp"
#include "controllers/version_operator/workload_exchange.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::version_operator {
namespace {

/// The components of a self-hosted control plane, in upgrade order.
std::vector<std::unique_ptr<Exchange>> self_hosted(client::KubernetesClient& client, ApiServerProbe& probe, const Settings& settings) {
  using namespace client::types;
  std::vector<std::unique_ptr<Exchange>> exchanges;
  Workload api_servers{daemon_sets, "kube-apiserver", Rollout::one_by_one, settings.policy.ready_min};
  exchanges.push_back(std::make_unique<WorkloadExchange>(client, std::move(api_servers), &probe));
  for (const char* name : {"kube-controller-manager", "kube-scheduler"}) {
    Workload workload{deployments, name, Rollout::by_its_controller, Duration::zero()};
    exchanges.push_back(std::make_unique<WorkloadExchange>(client, std::move(workload), nullptr));
  }
  return exchanges;
}

/// The components of a kubeadm-style control plane.
std::vector<std::unique_ptr<Exchange>> static_pods(client::KubernetesClient& client, client::machines::MachineProviderClient& provider,
                                                   ApiServerProbe& probe, const Settings& settings) {
  std::vector<std::unique_ptr<Exchange>> exchanges;
  for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    const bool serves_api = exchanges.empty();
    PodQuestion question(name, serves_api ? settings.policy.ready_min : Duration::zero(), serves_api ? &probe : nullptr);
    exchanges.push_back(std::make_unique<StaticPodExchange>(client, provider, std::move(question)));
  }
  return exchanges;
}

void add_nodes(client::ControllerHost& host, client::machines::MachineProviderClient& provider, StaticPodSettling settling,
               Rollout of_proxies, std::vector<std::unique_ptr<Exchange>>& exchanges) {
  exchanges.push_back(std::make_unique<NodeExchange>(host.client(), host.events(), provider, std::move(settling)));
  Workload proxies{client::types::daemon_sets, "kube-proxy", of_proxies, Duration::zero()};
  exchanges.push_back(std::make_unique<WorkloadExchange>(host.client(), std::move(proxies), nullptr));
}

}  // namespace

Task<int> version_operator_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  runtime::Flags flags("version-operator", "Takes the cluster from one Kubernetes release to another, and back.");
  settings.add_to(flags);
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what());
  }
  if (const std::string mistake = settings.mistake(); !mistake.empty()) co_return runtime::command_failed(runtime, mistake);
  auto kubeconfig = client::kubeconfig_of(runtime, settings.host.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);

  client::machines::MachineProviderClientOptions provider_options;
  if (!settings.provider.empty()) {
    auto read = client::machines::provider_options(runtime, settings.provider, settings.provider_token_file);
    if (!read) co_return runtime::command_failed(runtime, read.error().message);
    provider_options = std::move(read.value());
  }

  ApiServerProbe probe(runtime, kubeconfig.value(), settings.answer_time_max);
  client::ControllerHost host(runtime, "version-operator", std::move(kubeconfig.value()), settings.host);
  client::machines::MachineProviderClient provider(runtime, provider_options);
  provider.set_write_deadline(host.acts_until());
  Workload own{client::types::deployments, own_program, Rollout::by_its_controller, Duration::zero()};
  std::vector<std::unique_ptr<Exchange>> exchanges =
      settings.static_pods ? static_pods(host.client(), provider, probe, settings) : self_hosted(host.client(), probe, settings);
  if (!settings.provider.empty()) {
    add_nodes(host, provider, StaticPodSettling(host.client(), &probe, settings.settle_period),
              settings.proxies_one_by_one ? Rollout::one_by_one : Rollout::by_its_controller, exchanges);
  }
  exchanges.insert(exchanges.begin(), std::make_unique<WorkloadExchange>(host.client(), std::move(own), nullptr));
  EtcdMembers etcd(host.client(), provider, settings.etcd, settings.answer_time_max);
  VersionOperator version_operator(runtime, host, settings, std::move(exchanges), etcd);
  std::function<Task<void>()> watch = [&version_operator] { return version_operator.watch(); };
  std::function<Task<void>()> lead = [&version_operator] { return version_operator.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::version_operator
