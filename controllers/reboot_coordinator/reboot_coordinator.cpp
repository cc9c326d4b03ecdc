#include "controllers/reboot_coordinator/reboot_coordinator.hpp"

#include "controllers/reboot_coordinator/coordinator.hpp"
#include "harness/runtime/command.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::controllers::reboot_coordinator {
namespace {

struct CommandLine {
  client::ControllerHostOptions host;
  Settings settings;
  std::string provider, provider_token_file;

  /// False after --help. Throws UsageError.
  bool parse(const std::vector<std::string>& arguments) {
    std::string window = "00:00/24h";
    runtime::Flags flags(program, "Reboots the nodes that ask for it, one at a time.");
    host.add_to(flags);
    flags.add("provider", provider, "ADDRESS:PORT of the machine provider's API");
    flags.add("provider-token-file", provider_token_file, "file with the token for it");
    flags.add("poll-interval", settings.poll_interval, "how often to read the nodes");
    flags.add("window", window, "when reboots may begin each day, in UTC, such as 22:30/4h");
    flags.add("paused", settings.paused, "begin no reboot");
    flags.add("drain-timeout", settings.drain_timeout,
              "a node that is not drained by then returns to service, and is tried again after the same time");
    flags.add("reboot-timeout", settings.reboot_timeout, "a node that is not back by then no longer holds up the others");
    flags.add("settle-time", settings.settle_time, "the least time between a node's boot and its return to service");
    flags.add("etcd-cafile", settings.etcd.authority, "of the cluster's own etcd; without it, only workers are rebooted");
    flags.add("etcd-certfile", settings.etcd.certificate, "the client certificate for etcd");
    flags.add("etcd-keyfile", settings.etcd.key, "its key");
    if (!flags.parse(arguments)) return false;

    const auto require = [](bool holds, const std::string& otherwise) {
      if (!holds) throw UsageError(otherwise);
    };
    const std::optional<Window> parsed = parse_window(window);
    require(parsed.has_value(), "--window=" + window + ": expected a time of day and a length of up to 24h, such as 22:30/4h");
    require(!provider.empty(), "--provider is missing");
    require(settings.poll_interval > Duration::zero(), "--poll-interval must be more than 0");
    require(settings.drain_timeout > Duration::zero(), "--drain-timeout must be more than 0");
    require(settings.settle_time >= Duration::zero(), "--settle-time must not be negative");
    require(settings.reboot_timeout > settings.settle_time, "--reboot-timeout must be more than --settle-time");
    require(settings.etcd.authority.empty() || (!settings.etcd.certificate.empty() && !settings.etcd.key.empty()),
            "--etcd-cafile needs --etcd-certfile and --etcd-keyfile");
    settings.window = *parsed;
    return true;
  }
};

}  // namespace

Task<int> reboot_coordinator_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  CommandLine given;
  try {
    if (!given.parse(arguments)) co_return 0;
  } catch (const UsageError& bad) {
    co_return runtime::command_failed(runtime, bad.what());
  }
  auto kubeconfig = client::kubeconfig_of(runtime, given.host.kubeconfig);
  if (!kubeconfig) co_return runtime::command_failed(runtime, kubeconfig.error().message);
  const auto provider = client::machines::provider_options(runtime, given.provider, given.provider_token_file);
  if (!provider) co_return runtime::command_failed(runtime, provider.error().message);

  client::ControllerHost host(runtime, program, std::move(kubeconfig.value()), given.host);
  Coordinator coordinator(host, provider.value(), given.settings);
  std::function<Task<void>()> watch_nothing = []() -> Task<void> { co_return; };
  std::function<Task<void>()> lead = [&coordinator] { return coordinator.lead(); };
  co_return co_await host.run(std::move(watch_nothing), std::move(lead));
}

}  // namespace skidpad::controllers::reboot_coordinator
