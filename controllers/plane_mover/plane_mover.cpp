#include "controllers/plane_mover/plane_mover.hpp"

#include "controllers/plane_mover/mover.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

constexpr int exit_bad_input = 64;

/// The flags, and the contents of the files that they name.
class Inputs {
 public:
  Settings settings;
  client::ControllerHostOptions host;
  client::Kubeconfig kubeconfig;
  client::machines::MachineProviderClientOptions provider;
  runtime::TlsClientOptions etcd_tls;
  client::machines::MachineKit kit;

  void add_to(runtime::Flags& flags) {
    host.add_to(flags);
    flags.add("provider", provider_, "ADDRESS:PORT of the machine provider's API");
    flags.add("provider-token-file", token_file_, "file with the token for it");
    flags.add("machine-kit", kit_file_, "file with a model machine for each role");
    flags.add("etcd-cafile", ca_file_, "CA of etcd's servers");
    flags.add("etcd-certfile", certificate_file_, "client certificate for etcd");
    flags.add("etcd-keyfile", key_file_, "its key");
    flags.add("poll-interval", settings.poll_interval, "time between looks, and for which the cluster must be healthy before a step");
    flags.add("join-timeout", settings.join_timeout, "a machine or learner that has not joined by then is removed, and tried again");
    flags.add("balancer-delay", settings.balancer_delay, "time until all balancers know of a change");
    flags.add("controllers", settings.controllers, "Deployments of kube-system to spread over the control plane");
    flags.add("controller-on-each", settings.controller_on_each, "the one of those that has a replica for each control-plane machine");
    flags.add("standalone", settings.is_standalone, "for the first spec: a single control-plane machine also takes ordinary pods");
    flags.add("etcd-scale-policy", policy_, "for the first spec: etcdScalePolicy, in JSON");
    for (const char* name : {"provider", "machine-kit", "etcd-cafile", "etcd-certfile", "etcd-keyfile"}) flags.require(name);
  }

  Result<void> read(runtime::Runtime& runtime) {
    if (std::min({settings.poll_interval, settings.join_timeout, settings.balancer_delay}) <= Duration::zero()) {
      return runtime::Error(runtime::ErrorCode::invalid, "--poll-interval, --join-timeout and --balancer-delay must be more than 0");
    }
    if (host.metrics_port < 0 || host.metrics_port > 65535) {
      return runtime::Error(runtime::ErrorCode::invalid, "--metrics-port must be from 0 to 65535");
    }
    const auto policy = runtime::parse_json(policy_);
    if (!policy) return runtime::wrap(policy.error(), "--etcd-scale-policy");
    settings.etcd_scale_policy = policy.value();
    TRY(kit, client::machines::MachineKit::read(runtime.disk(), kit_file_));
    TRY(etcd_tls.ca_pem, runtime.disk().read(ca_file_));
    TRY(etcd_tls.certificate_pem, runtime.disk().read(certificate_file_));
    TRY(etcd_tls.key_pem, runtime.disk().read(key_file_));
    TRY(provider, client::machines::provider_options(runtime, provider_, token_file_));
    TRY(kubeconfig, client::kubeconfig_of(runtime, host.kubeconfig));
    return runtime::success();
  }

 private:
  std::string provider_, token_file_, kit_file_, ca_file_, certificate_file_, key_file_;
  std::string policy_ = "null";
};

/// Waits until the ClusterTopology exists, so that a client that has waited for the mover's pods can change it at once.
Task<void> await_object(client::KubernetesClient& api, Duration interval, bool& exists) {
  while (!co_await api.get(client::cluster_topologies, "", client::cluster_topology_name)) co_await api.runtime().sleep_for(interval);
  exists = true;
}

}  // namespace

Task<int> plane_mover_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  Inputs inputs;
  runtime::Flags flags(program_name, "Moves a cluster to the deployment type and size that its ClusterTopology asks for.");
  inputs.add_to(flags);
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what(), exit_bad_input);
  }
  if (const auto read = inputs.read(runtime); !read) co_return runtime::command_failed(runtime, read.error().message, exit_bad_input);

  client::ControllerHost host(runtime, program_name, inputs.kubeconfig, inputs.host);
  client::machines::MachineProviderClient provider(runtime, inputs.provider);
  provider.set_write_deadline(host.acts_until());
  MemberSurveyor etcd(runtime, inputs.etcd_tls);
  Observer observer(host.client(), inputs.kubeconfig, provider, etcd);
  Mover mover(host, provider, etcd, observer, inputs.kit, inputs.settings);
  bool exists = false;
  host.add_ready_check("topology", [&exists] { return std::string(exists ? "" : "there is no ClusterTopology yet"); });
  std::function<Task<void>()> watch = [&] { return await_object(host.client(), inputs.settings.poll_interval / 10, exists); };
  std::function<Task<void>()> lead = [&mover] { return mover.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::plane_mover
