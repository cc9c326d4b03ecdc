#include "controllers/health_checker/health_checker.hpp"

#include "controllers/health_checker/scaling/scaler.hpp"
#include "controllers/health_checker/checker.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::health_checker {
namespace {

/// The controllers of this program, which share its informers and its Lease.
class Controllers {
 public:
  Controllers(client::ControllerHost& host, const Settings& settings) : host_(host), checker_(host, informers_, settings) {
    host.add_ready_check("synced",
                         [this] { return std::string(informers_.has_synced() ? "" : "the cluster's objects are not listed yet"); });
  }

  runtime::Task<void> watch() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    informers_.start(tasks);
    tasks.spawn("checks", checker_.watch());
    co_await tasks.join();
  }

  runtime::Task<void> lead() {
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup tasks(stop);
    co_await informers_.wait_until_synced();
    tasks.spawn("checks", checker_.lead());
    tasks.spawn("scaler", scaler_.lead());
    co_await tasks.join();
  }

 private:
  client::ControllerHost& host_;
  client::InformerSet informers_{host_.client()};
  Checker checker_;
  scaling::Scaler scaler_{host_, informers_, promptly()};
};

}  // namespace

runtime::Task<int> health_checker_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  client::ControllerHostOptions options;
  Settings settings;
  runtime::Flags flags(program, "Has containers checked from up to three hosts, and recreates the unhealthy ones.");
  options.add_to(flags);
  flags.add("ping-interval", settings.ping_interval, "how often each host's agent must answer");
  flags.add("host-remove-delay", settings.host_remove_delay,
            "delete the Node of a worker that has been disconnected for this long; never if negative");
  flags.add("storm-interval", settings.storm_interval, "after five replacements, a health check makes only one in this time");
  try {
    if (!flags.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what());
  }
  if (settings.ping_interval <= Duration::zero()) co_return runtime::command_failed(runtime, "--ping-interval must be more than 0");
  if (settings.storm_interval <= Duration::zero()) co_return runtime::command_failed(runtime, "--storm-interval must be more than 0");
  auto kubeconfig = client::kubeconfig_of(runtime, options.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);

  client::ControllerHost host(runtime, program, std::move(kubeconfig.value()), options);
  Controllers controllers(host, settings);
  std::function<runtime::Task<void>()> watch = [&controllers] { return controllers.watch(); };
  std::function<runtime::Task<void>()> lead = [&controllers] { return controllers.lead(); };
  co_return co_await host.run(std::move(watch), std::move(lead));
}

}  // namespace skidpad::controllers::health_checker
