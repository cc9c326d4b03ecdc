#include "harness/cli/night/matrix_job.hpp"

#include <chrono>
#include <filesystem>
#include <iostream>

#include "harness/cli/existing/adopt_command.hpp"
#include "harness/cli/explore/exploration_shards.hpp"
#include "harness/cli/night/night_store.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/night/night_folder.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using runtime::Task;
using namespace std::chrono_literals;

constexpr auto look_at_job_interval = 1s, look_at_pods_interval = 5s;
/// API servers may be replaced during a night.
constexpr auto unanswered_max = 5min;

runtime::RealRuntimeOptions runtime_options() {
  runtime::RealRuntimeOptions options;
  options.stops_on_signal = true;
  options.log_level = runtime::LogLevel::error;
  return options;
}

client::Kubeconfig read_access(const ClusterAccess& access, runtime::RealRuntime& runtime) {
  const std::string file = access.kubeconfig.empty() ? default_kubeconfig() : access.kubeconfig;
  auto user = driver::adopted::load_user_access(runtime, file, access.context);
  if (!user) throw UsageError("--kubeconfig: " + user.error().message);
  return std::move(user.value().config);
}

class JobFollower {
 public:
  JobFollower(client::KubernetesClient& api, const night::JobObjects& objects, bool quiet) : api_(api), objects_(objects), quiet_(quiet) {}

  /// "" once it is complete, or why it failed.
  Task<std::string> run(std::string namespace_name) {
    co_await make(client::types::config_maps, objects_.config_map);
    co_await make(client::types::jobs, objects_.job);
    runtime::Instant heard = api_.runtime().now();
    std::string told;
    for (;;) {
      auto job = co_await api_.get(client::types::jobs, namespace_name, objects_.name);
      const runtime::Instant now = api_.runtime().now();
      if (!job && job.error().code == runtime::ErrorCode::not_found) throw std::runtime_error("somebody removed the Job " + objects_.name);
      if (!job && now - heard > unanswered_max) throw std::runtime_error("no API server answers any more: " + job.error().message);
      if (!quiet_ && now >= next_look_at_pods_) co_await tell_obstacle(namespace_name);
      if (job) {
        heard = now;
        const std::string line = night::describe_job(job.value());
        if (line != told && !quiet_) std::cerr << runtime::printable(line) << std::endl;
        told = line;
        const night::JobEnd end = night::end_of(job.value());
        if (end == night::JobEnd::complete) co_return "";
        if (end == night::JobEnd::failed) co_return line;
      }
      co_await api_.runtime().sleep_for(look_at_job_interval);
    }
  }

 private:
  /// Reports why pods are stuck. A Job counts them as active even if they wait for something that never comes.
  Task<void> tell_obstacle(std::string namespace_name) {
    next_look_at_pods_ = api_.runtime().now() + look_at_pods_interval;
    client::ListOptions own;
    own.namespace_name = std::move(namespace_name);
    own.label_selector = "skidpad.dev/night=" + objects_.name;
    auto pods = co_await api_.list(client::types::pods, std::move(own));
    if (!pods) co_return;
    for (const client::ObjectPointer& pod : pods.value().items) {
      const std::string obstacle = night::obstacle_of(*pod);
      if (obstacle.empty()) continue;
      if (std::exchange(obstacle_, obstacle) != obstacle) {
        std::cerr << "pod " << client::name_of(*pod) << " waits: " << runtime::printable(obstacle) << std::endl;
      }
      co_return;
    }
  }

  Task<void> make(client::ResourceType type, Json object) {
    const std::string kind = type.kind;
    auto made = co_await api_.create(type, std::move(object));
    if (made) co_return;
    if (made.error().code == runtime::ErrorCode::already_exists) co_return;  // from an earlier command for this night
    throw std::runtime_error(kind + " " + objects_.name + ": " + made.error().message);
  }

  client::KubernetesClient& api_;
  const night::JobObjects& objects_;
  bool quiet_;
  std::string obstacle_;
  runtime::Instant next_look_at_pods_{};
};

bool holds_shard(const std::string& folder) { return night::holds_night(folder) || !explorations_in(folder).empty(); }

/// The nodes of `skidpad up` have their own disks, beside the cluster's kubeconfig. A shard whose node was lost is on two disks.
std::vector<std::string> places_on_machines(const ClusterAccess& access, const std::string& part) {
  const fs::path kubeconfig = access.kubeconfig.empty() ? default_kubeconfig() : access.kubeconfig;
  std::vector<std::string> places;
  std::error_code error;
  for (fs::directory_iterator at(kubeconfig.parent_path() / "machines", error), end; !error && at != end; at.increment(error)) {
    const std::string place = at->path().string() + "/disk" + part;
    if (holds_shard(place)) places.push_back(place);
  }
  return places;
}

Task<void> remove_objects(client::KubernetesClient& api, std::string namespace_name, std::string name) {
  client::DeleteOptions options;
  options.propagation = client::Propagation::background;
  auto job = co_await api.remove(client::types::jobs, namespace_name, name, std::move(options));
  auto files = co_await api.remove(client::types::config_maps, namespace_name, name);
  if (!job) std::cerr << "note: Job " << name << " is still there: " << runtime::printable(job.error().message) << std::endl;
  if (!files) std::cerr << "note: ConfigMap " << name << " is still there: " << runtime::printable(files.error().message) << std::endl;
}

}  // namespace

void check_cluster_access(const ClusterAccess& access) {
  runtime::RealRuntime runtime(runtime_options());
  (void)read_access(access, runtime);
}

std::vector<std::string> follow_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options,
                                    bool quiet) {
  runtime::RealRuntime runtime(runtime_options());
  client::KubernetesClient api(runtime, read_access(access, runtime));
  if (!quiet) std::cerr << "Job " << runtime::printable(options.namespace_name) << "/" << objects.name << std::endl;
  JobFollower follower(api, objects, quiet);
  const std::string failure = runtime.run_until_complete(follower.run(options.namespace_name));
  const std::string logs = "kubectl logs --namespace=" + options.namespace_name + " --prefix --selector=skidpad.dev/night=" + objects.name;
  if (!failure.empty()) throw std::runtime_error("the Job " + objects.name + " failed: " + failure + "; see: " + logs);
  const std::string folder = options.results + "/" + objects.folder;
  if (is_in_store(options.results)) return {folder};
  std::vector<std::string> parts;
  for (std::uint32_t i = 0; i < options.shards; ++i) parts.push_back(folder + "/shard-" + std::to_string(i));
  if (options.results.starts_with(night::claim_prefix)) {
    std::cout << "every shard is done; to see the results, run this where the claim "
              << runtime::printable(options.results.substr(night::claim_prefix.size())) << " is mounted:\n  skidpad merge "
              << objects.folder << "/shard-* --out DIR" << std::endl;
    return {};
  }
  std::vector<std::string> found;
  for (const std::string& part : parts) {
    const std::vector<std::string> places = holds_shard(part) ? std::vector{part} : places_on_machines(access, part);
    if (places.empty()) {
      throw std::runtime_error("every shard is done, but " + part + " is not there: expected " + options.results +
                               " to be the same directory here and on all nodes");
    }
    found.insert(found.end(), places.begin(), places.end());
  }
  return found;
}

void remove_job(const ClusterAccess& access, const night::JobObjects& objects, const night::JobOptions& options) {
  runtime::RealRuntime runtime(runtime_options());
  client::KubernetesClient api(runtime, read_access(access, runtime));
  runtime.run_until_complete(remove_objects(api, options.namespace_name, objects.name));
  if (is_in_store(options.results)) return;  // the store's administrator decides on retention
  std::error_code ignored;
  fs::remove_all(options.results + "/" + objects.folder, ignored);
}

}  // namespace skidpad::cli
