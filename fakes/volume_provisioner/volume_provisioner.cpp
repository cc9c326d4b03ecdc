#include "fakes/volume_provisioner/volume_provisioner.hpp"

#include "fakes/volume_provisioner/attacher.hpp"
#include "fakes/volume_provisioner/provisioner.hpp"
#include "harness/client/kubernetes/leader_elector.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::fakes::volume_provisioner {
namespace {

struct Settings {
  std::string kubeconfig;
  std::string directory;
  runtime::Duration unmount_wait = std::chrono::minutes(6);
};

runtime::Task<void> lead(client::KubernetesClient& client, const Settings& settings) {
  client::InformerSet informers(client);
  client::EventRecorderOptions source;
  source.component = "volume-controller";
  client::EventRecorder events(client, source);
  Provisioner provisioner(informers, events, settings.directory);
  Attacher attacher(informers, events, settings.unmount_wait);
  runtime::TaskGroup tasks(co_await runtime::CurrentStop());
  informers.start(tasks);
  co_await informers.wait_until_synced();
  tasks.spawn("events", events.run());
  tasks.spawn("provisioner", provisioner.run());
  tasks.spawn("attacher", attacher.run());
  co_await tasks.join();
}

}  // namespace

runtime::Task<int> volume_provisioner_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  Settings settings;
  client::LeaderElectionFlags election;
  runtime::Flags flags("volume-provisioner", "Provisions, expands and attaches the volumes of a local cluster.");
  flags.add("kubeconfig", settings.kubeconfig);
  flags.add("volume-dir", settings.directory, "the directory that all nodes share");
  flags.add("max-wait-for-unmount", settings.unmount_wait, "how long a node that is not Ready keeps a volume after its pods were deleted");
  election.add_to(flags);
  if (!flags.parse(arguments)) co_return 0;
  if (settings.directory.empty()) throw UsageError("--volume-dir: expected a directory");
  const auto config = client::load_kubeconfig(runtime.disk(), settings.kubeconfig);
  if (!config) throw UsageError("--kubeconfig: " + config.error().message);
  client::ClientOptions options;
  options.user_agent = "volume-provisioner";
  client::KubernetesClient client(runtime, config.value(), options);
  client::LeaderElector elector(client, election.options("volume-provisioner"));
  client.set_write_deadline([&elector] { return elector.leads_until(); });
  const std::function<runtime::Task<void>()> term = [&] { return lead(client, settings); };
  while (true) co_await elector.run(term);
}

}  // namespace skidpad::fakes::volume_provisioner
