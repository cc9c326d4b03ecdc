#include "harness/cli/existing/cluster_guard.hpp"

#include <iostream>
#include <thread>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/driver/adopted/killed_runs.hpp"
#include "harness/driver/adopted/private_kubeconfig.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/real/real_disk.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

/// Each attempt waits minutes for the API, which may be down until the guardians have ended the run's faults.
constexpr int removal_tries_max = 5;

/// Retries, because a dying process closes its files before it is seen to have ended.
void restore_machines_of_killed_run(const std::string& state_directory) {
  for (int tries = 0; tries < 100; ++tries) {
    if (owner_of_supervised(state_directory).empty()) return (void)restore_supervised_machines(state_directory);
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

runtime::Result<void> remove_namespace_of_killed_run(const Json& run) {
  runtime::RealRuntime runtime;
  TRY(const auto kubeconfig, driver::adopted::PrivateKubeconfig::with_text(runtime.disk(), runtime::json_text(run.at("kubeconfig"))));
  TRY(driver::adopted::UserAccess access, driver::adopted::load_user_access(runtime, kubeconfig->path(), ""));
  client::KubernetesClient api(runtime, std::move(access.config));
  std::vector<std::string> undone;
  return runtime.run_until_complete(driver::adopted::remove_run_namespace(api, runtime::text_at(run, {"namespace"}), undone));
}

}  // namespace

int guard_cluster() {
  std::string last;
  for (std::string line; std::getline(std::cin, line);) last = line;
  if (last.empty()) return 0;
  const Json run = Json::parse(last);
  const std::string supervised = runtime::text_at(run, {"supervised"});
  if (!supervised.empty()) restore_machines_of_killed_run(supervised);
  for (int tries = 0; tries < removal_tries_max; ++tries) {
    if (remove_namespace_of_killed_run(run)) return 0;
    if (!supervised.empty() && !std::filesystem::exists(supervised)) break;
  }
  return 1;
}

ClusterGuard::ClusterGuard(const Installation& installation) : process_({installation.executable, std::string(cluster_guard_verb)}) {}

ClusterGuard::~ClusterGuard() { process_.finish(""); }

void ClusterGuard::run_begins(const machines::Inventory& inventory, const std::string& run_namespace) {
  runtime::RealDisk disk;
  const auto kubeconfig = driver::adopted::read_context(disk, inventory.kubeconfig, inventory.context);
  if (!kubeconfig) throw UsageError(kubeconfig.error().message);
  process_.tell(
      runtime::json_text({{"kubeconfig", kubeconfig.value()}, {"namespace", run_namespace}, {"supervised", inventory.supervised}}));
}

void ClusterGuard::run_ended() { process_.tell(""); }

}  // namespace skidpad::cli
