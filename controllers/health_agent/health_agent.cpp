#include "controllers/health_agent/health_agent.hpp"

#include "controllers/health_agent/outage_watch.hpp"
#include "controllers/health_agent/report_server.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::health_agent {
namespace {

class Agent {
 public:
  Agent(client::KubernetesClient& api, const Settings& settings)
      : runtime_(api.runtime()),
        checks_(runtime_, settings, metrics_, [this] { note_change(); }),
        recreator_(runtime_, settings, checks_, metrics_, [this] { note_change(); }),
        follower_(api, settings, checks_, recreator_),
        audit_(api, settings),
        watch_(runtime_, settings, follower_, checks_, recreator_, audit_),
        server_(runtime_, metrics_, [this] { return watch_.own_report(); }) {}

  Task<void> run(std::unique_ptr<runtime::Listener> listener) {
    runtime::TaskGroup tasks(runtime_.stop());
    tasks.spawn("assignment", follower_.run());
    tasks.spawn("reports", server_.serve(std::move(listener)));
    tasks.spawn("outage_watch", watch_.run());
    tasks.spawn("audit", audit_.run());
    co_await tasks.join();
  }

 private:
  void note_change() {
    server_.note_change();
    follower_.wake();
    watch_.wake();
  }

  Runtime& runtime_;
  client::Metrics metrics_;
  CheckSet checks_;
  Recreator recreator_;
  AssignmentFollower follower_;
  AuditLog audit_;
  OutageWatch watch_;
  ReportServer server_;
};

}  // namespace

Task<int> health_agent_main(Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  runtime::Flags flags(health::agent_name, "Checks containers for the health checker, and recreates those of this node.");
  flags.add("kubeconfig", settings.kubeconfig, "default: the pod's service account");
  flags.add("node-name", settings.node_name, "the name of this node");
  flags.add("node-address", settings.node_address, "the node's InternalIP, at which reports are served");
  flags.add("state-dir", settings.state_directory, "where the assignment and unsent audit lines are kept");
  flags.add("container-log-dir", settings.container_log_directory,
            "the node's /var/log/containers, whose names give the IDs of containers");
  flags.add("kubelet-dir", settings.kubelet_directory, "the root of skidpad's own kubelet, on a node without a container runtime");
  flags.require("node-name");
  flags.require("node-address");
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& error) {
    co_return runtime::command_failed(runtime, error.what());
  }
  const auto kubeconfig = client::kubeconfig_of(runtime, settings.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);
  // The port is also the lock against a second agent on this host.
  runtime::ListenOptions at;
  at.at = {settings.node_address, health::agent_port};
  auto listener = runtime.network().listen(at);
  if (!listener) co_return runtime::command_failed(runtime, listener.error().message);

  client::ClientOptions options;
  options.user_agent = health::agent_name;
  options.request_timeout = std::chrono::seconds(5);
  client::KubernetesClient api(runtime, kubeconfig.value(), options);
  Agent agent(api, settings);
  co_await agent.run(std::move(listener.value()));
  co_return 0;
}

}  // namespace skidpad::controllers::health_agent
