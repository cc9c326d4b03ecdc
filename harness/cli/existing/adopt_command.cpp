#include "harness/cli/existing/adopt_command.hpp"

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <thread>

#include "harness/cli/existing/inventory_file.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/driver/adopted/killed_runs.hpp"
#include "harness/driver/adopted/refusals.hpp"
#include "harness/driver/adopted/supervised_machines.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/machines/machine_ledger.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using driver::adopted::RunNamespace;
using machines::Inventory;
using runtime::Task;

constexpr runtime::Duration api_back_max = std::chrono::minutes(2);

Task<int> clean_namespaces(client::KubernetesClient& api) {
  auto runs = co_await driver::adopted::namespaces_of_runs(api);
  if (!runs) throw std::runtime_error(runs.error().message);
  int code = 0;
  for (const RunNamespace& one : runs.value()) {
    if (one.run == RunNamespace::Run::goes_on) {
      std::cout << "namespace " << one.name << ": its run is still in progress, nothing was done" << std::endl;
      code = 1;
      continue;
    }
    std::vector<std::string> undone;
    auto removed = co_await driver::adopted::remove_run_namespace(api, one.name, undone);
    for (const std::string& change : undone) {
      std::cout << "namespace " << one.name << ": reverted the " << runtime::printable(change) << std::endl;
    }
    std::cout << "namespace " << one.name << ": " << runtime::printable(removed ? "removed" : removed.error().message) << std::endl;
    if (!removed) code = 1;
  }
  if (runs.value().empty()) std::cout << "no namespace of a run" << std::endl;
  co_return code;
}

Task<void> clean_supervised(client::machines::MachineProviderClient& machines, int& code) {
  std::vector<std::string> done;
  const auto restored = co_await driver::adopted::restore_supervised(machines, done);
  for (const std::string& line : done) std::cout << runtime::printable(line) << std::endl;
  std::cout << runtime::printable(restored ? "no link or disk fault is active" : restored.error().message) << std::endl;
  if (!restored) code = 1;
}

int tell_cleaned(const std::vector<machines::CleanedRun>& runs) {
  int code = 0;
  for (const machines::CleanedRun& run : runs) {
    std::cout << runtime::printable(run.node) << ": ";
    if (run.alive) std::cout << "run " << runtime::printable(run.run_id) << " is still in progress, nothing was done";
    else if (!run.problem.empty()) std::cout << runtime::printable(run.problem);
    else std::cout << "reverted " << runtime::printable(runtime::joined(run.faults, ", ")) << " of run " << runtime::printable(run.run_id);
    std::cout << std::endl;
    if (run.alive || !run.problem.empty()) code = 1;
  }
  if (runs.empty()) std::cout << "nothing was left on the nodes" << std::endl;
  return code;
}

/// The kubeconfig's entry for the chosen context.
Json context_named_by(const AdoptOptions& options) {
  runtime::RealDisk disk;
  auto document = driver::adopted::read_context(disk, options.kubeconfig, options.context);
  if (!document) throw UsageError(document.error().message);
  return document.value()["contexts"][0];
}

Inventory inventory_named_by(const AdoptOptions& options) {
  if (!options.inventory.empty()) return read_inventory(options.inventory);
  if (!options.names_kubeconfig()) {
    throw UsageError(
        "--inventory: is missing; expected a file that `skidpad discover` wrote and you have reviewed, or --kubeconfig to use only the "
        "API");
  }
  auto found = driver::adopted::discover({.kubeconfig = options.kubeconfig, .context = options.context, .is_api_only = true});
  if (!found) throw UsageError("the cluster is left alone: " + found.error().message);
  return std::move(found.value().inventory);
}

}  // namespace

std::string undo_directory(const Installation& installation, const std::string& cluster_uid) {
  return installation.state_directory + "/adopted/" + runtime::to_hex(runtime::sha256(cluster_uid)).substr(0, 12);
}

std::string default_kubeconfig() {
  const char* named = std::getenv("KUBECONFIG");
  if (named != nullptr && *named != '\0') return named;
  const char* home = std::getenv("HOME");
  return std::string(home == nullptr ? "" : home) + "/.kube/config";
}

AdoptOptions with_fixed_context(AdoptOptions options) {
  if (!options.names_kubeconfig()) return options;
  if (!options.inventory.empty()) {
    throw UsageError("--kubeconfig, --context: the inventory names its own; expected either these or --inventory");
  }
  options.kubeconfig = driver::adopted::absolute_kubeconfig(options.kubeconfig.empty() ? default_kubeconfig() : options.kubeconfig);
  options.context = runtime::text_at(context_named_by(options), {"name"});
  return options;
}

ClusterToAdopt cluster_to_adopt(const AdoptOptions& options) {
  if (!options.kind_cluster.empty()) throw UsageError("--cluster: names one of kind's; expected --driver=kind, or --inventory");
  ClusterToAdopt wanted;
  wanted.allowed = options.allowed_clusters;
  if (options.names_kubeconfig()) {  // before a plugin runs or a request is sent
    const std::string cluster = runtime::text_at(context_named_by(options), {"context", "cluster"});
    if (const std::string why = driver::adopted::refuse_context(options.context, cluster, wanted.allowed); !why.empty()) {
      throw UsageError("the cluster is left alone: " + why);
    }
    wanted.allowed.push_back(cluster);
  }
  wanted.inventory = options.created ? options.created() : inventory_named_by(options);
  if (options.created) wanted.allowed.push_back(wanted.inventory.cluster);
  if (!options.workload_image.empty()) wanted.inventory.workload_image = options.workload_image;
  return wanted;
}

std::unique_ptr<driver::adopted::AdoptedDriver> adopt_cluster(const Installation& installation, ClusterToAdopt wanted) {
  driver::adopted::AdoptionOptions adoption;
  adoption.driver_name = std::move(wanted.driver);
  adoption.state_directory = undo_directory(installation, wanted.inventory.uid);
  adoption.inventory = std::move(wanted.inventory);
  adoption.allowed = std::move(wanted.allowed);
  adoption.made = std::move(wanted.made);
  adoption.seed = wanted.seed;
  adoption.dry_run = wanted.dry_run;
  adoption.skidpad = installation.executable;
  if (wanted.dry_run) {
    adoption.show = [](const std::string& node, const std::string& command) {
      runtime::print_line(std::cout, "    " + node + ": " + command);
    };
  }
  auto adopted = driver::adopted::adopt(std::move(adoption));
  if (!adopted) throw UsageError("the cluster is left alone: " + adopted.error().message);
  return std::move(adopted.value());
}

std::string owner_of_supervised(const std::string& state_directory) {
  runtime::RealDisk real;
  runtime::Disk& disk = real;
  const auto owner = disk.read(state_directory + "/" + driver::adopted::run_owner_file);
  return owner && driver::adopted::state_of_run("here/" + owner.value(), "here") == RunNamespace::Run::goes_on ? owner.value() : "";
}

/// Works in a separate thread: a thread that enters the cluster's network cannot leave it, and the API is reached from outside.
int restore_supervised_machines(const std::string& state_directory) {
  int code = 0;
  std::string error;
  // Gain the privileges while this is the only thread. A failure is reported by join().
  if (const auto supervisor = driver::process::read_supervisor_state(state_directory)) {
    (void)driver::process::gain_cluster_privileges(supervisor.value());
  }
  std::thread inside([&] {
    auto joined = driver::process::ProcessDriver::join(state_directory);
    if (!joined) {
      error = joined.error().message;
      return;
    }
    try {
      joined.value()->run(clean_supervised(joined.value()->machines(), code));
    } catch (const std::exception& failure) {
      error = failure.what();
    }
  });
  inside.join();
  if (!error.empty()) throw std::runtime_error(error);
  return code;
}

namespace {

/// The API server's machine may have only just been powered on again.
Task<void> wait_for_api(client::KubernetesClient& api) {
  const runtime::Instant due = api.runtime().now() + api_back_max;
  while (api.runtime().now() < due) {
    auto ready = co_await api.raw("GET", "/readyz");
    if (ready) co_return;
    co_await api.runtime().sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace

int clean(const Installation& installation, const AdoptOptions& cluster) {
  Inventory inventory = inventory_named_by(with_fixed_context(cluster));
  const std::size_t skipped_count = std::erase_if(inventory.nodes, [](const machines::InventoryNode& node) { return !node.has_access; });
  if (skipped_count > 0) std::cout << "nodes without access were not inspected: " << skipped_count << std::endl;
  runtime::RealRuntimeOptions real;
  real.stops_on_signal = true;
  real.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(real);
  int code = 0;
  // Clean the nodes first: their faults may be the reason why the API is down.
  if (!inventory.supervised.empty()) {
    if (const std::string owner = owner_of_supervised(inventory.supervised); !owner.empty()) {
      std::cout << "a run is still in progress (process " << owner << "), nothing was done" << std::endl;
      return 1;
    }
    code = restore_supervised_machines(inventory.supervised);
  } else {
    std::vector<machines::CleanedRun> runs;
    const auto clean_by = [&](const std::string& directory) {
      machines::NodeBackendOptions options;
      options.state_directory = directory;
      auto nodes = machines::MachineLedger(runtime.disk(), directory).updated(inventory.nodes);
      auto cleaned = runtime.run_until_complete(machines::clean_nodes(runtime, std::move(nodes), std::move(options)));
      std::move(cleaned.begin(), cleaned.end(), std::back_inserter(runs));
    };
    // Earlier versions recorded the undo steps of all clusters here.
    const std::string former = installation.state_directory + "/adopted";
    if (fs::exists(former + "/nodes")) clean_by(former);
    clean_by(undo_directory(installation, inventory.uid));
    if (!inventory.nodes.empty() || !runs.empty()) code = tell_cleaned(runs);
    // A run that is still alive needs its namespace.
    if (std::any_of(runs.begin(), runs.end(), [](const machines::CleanedRun& run) { return run.alive; })) return code;
  }
  auto access = driver::adopted::load_user_access(runtime, inventory.kubeconfig, inventory.context);
  if (!access) throw UsageError((cluster.inventory.empty() ? "" : cluster.inventory + ": ") + access.error().message);
  client::KubernetesClient api(runtime, std::move(access.value().config));
  runtime.run_until_complete(wait_for_api(api));
  return std::max(code, runtime.run_until_complete(clean_namespaces(api)));
}

}  // namespace skidpad::cli
