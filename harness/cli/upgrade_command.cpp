#include "harness/cli/upgrade_command.hpp"

#include <chrono>
#include <cstdio>
#include <filesystem>
#include <iostream>

#include "harness/cli/up_command.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/kubernetes/names.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

using cluster::ComponentVersion;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

constexpr auto look_interval = 500ms;
/// API servers restart one at a time, so the upgrade cannot explain an API outage this long.
constexpr auto silence_max = 60s;
/// The operator is briefly idle between the end of a rollback and an upgrade that was requested during it.
constexpr auto rest_min = 5s;

/// How many instances of each component run which version, in the order in which components are upgraded.
using Census = std::vector<std::pair<std::string, std::map<std::string, std::size_t>>>;

class UpgradeView {
 public:
  UpgradeView(client::KubernetesClient& api, const UpgradeCommand& command, ComponentVersion to,
              std::optional<runtime::Duration> proving_time)
      : api_(api), command_(command), to_(std::move(to)), proving_time_(proving_time), version_("v" + text_without_v(to_.text)) {}

  Task<int> run() {
    const Json object = co_await read_cluster_version();
    co_await check_offered();
    check_way(text_at(object, {"status", "version"}));
    const bool differs = co_await tell_plan();
    if (!differs || command_.plan_only) co_return 0;
    Json patch = {{"spec", {{"desired", version_}}}};
    if (proving_time_) patch["spec"]["provingTime"] = runtime::format_go_duration(*proving_time_);
    auto asked = co_await api_.patch(cluster::cluster_versions, "", cluster::cluster_version_name, client::PatchType::merge,
                                     std::move(patch), "", as_requester());
    if (!asked) throw std::runtime_error("asking for " + version_ + ": " + asked.error().message);
    const std::int64_t generation = runtime::integer_at(asked.value(), {"metadata", "generation"});
    co_return co_await look_on(generation);
  }

 private:
  /// The history names the field manager.
  static client::WriteOptions as_requester() {
    const char* const user = std::getenv("USER");
    client::WriteOptions options;
    options.field_manager = "skidpad-upgrade";
    if (user != nullptr && *user != '\0' && client::label_value_problems(user).empty()) options.field_manager += std::string(":") + user;
    return options;
  }

  static std::string text_without_v(const std::string& text) { return text.starts_with('v') ? text.substr(1) : text; }

  Task<Json> read_cluster_version() {
    auto object = co_await api_.get(cluster::cluster_versions, "", cluster::cluster_version_name);
    if (object) co_return std::move(object.value());
    if (object.error().code != runtime::ErrorCode::not_found) throw std::runtime_error(object.error().message);
    throw UsageError("cluster " + command_.name + " has no version operator; expected one made by this version of skidpad up");
  }

  Task<void> check_offered() {
    client::ListOptions options;
    options.namespace_name = "kube-system";
    options.label_selector = "skidpad.dev/release=true";
    auto listed = co_await api_.list_all(client::types::config_maps, std::move(options));
    if (!listed) throw std::runtime_error(listed.error().message);
    std::vector<std::string> offered;
    for (const auto& release : listed.value().items) {
      offered.push_back(client::name_of(*release).substr(std::string_view("release-").size()));
    }
    if (std::find(offered.begin(), offered.end(), version_) == offered.end()) {
      throw UsageError("--to: the cluster is offered no release " + version_ + "; expected one of " + runtime::joined(offered, ", "));
    }
  }

  /// Checks upgrades only. The operator decides about downgrades, because it knows which release ran before.
  void check_way(const std::string& now) const {
    const auto from = cluster::parse_version(now);
    const std::string refusal = from && compare(from.value(), to_) < 0 ? cluster::refusal_between(from.value(), to_) : "";
    if (!refusal.empty()) throw UsageError("--to: no upgrade goes from " + now + " to " + version_ + ": " + refusal);
  }

  Task<Census> count_instances() {
    client::ListOptions options;
    options.namespace_name = "kube-system";
    auto pods = co_await api_.list_all(client::types::pods, std::move(options));
    if (!pods) throw std::runtime_error(pods.error().message);
    auto nodes = co_await api_.list_all(client::types::nodes);
    if (!nodes) throw std::runtime_error(nodes.error().message);
    Census census;
    for (const std::string component : cluster::released_components) {
      auto& versions = census.emplace_back(component, std::map<std::string, std::size_t>()).second;
      for (const auto& pod : pods.value().items) {
        const Json& labels = client::labels_of(*pod);
        if (text_at(labels, {"component"}) != component && text_at(labels, {"k8s-app"}) != component) continue;
        const std::string image = text_at(runtime::list_at(*pod, {"spec", "containers"}).at(0), {"image"});
        ++versions[image.substr(image.rfind(':') + 1)];
      }
      for (const auto& node : nodes.value().items) {
        if (component == "kubelet") ++versions[text_at(*node, {"status", "nodeInfo", "kubeletVersion"})];
      }
    }
    co_return census;
  }

  /// False if there is nothing to do.
  Task<bool> tell_plan() {
    const Census census = co_await count_instances();
    bool differs = false;
    for (const auto& [component, versions] : census) {
      for (const auto& [version, count] : versions) {
        if (version == version_) continue;
        differs = true;
        std::printf("%-26s %zu from %s to %s\n", component.c_str(), count, runtime::printable(version).c_str(), version_.c_str());
      }
    }
    if (!differs) std::printf("everything runs %s\n", version_.c_str());
    std::fflush(stdout);
    co_return differs;
  }

  /// Follows the upgrade, and prints one line for each change of the operator's status.
  Task<int> look_on(std::int64_t generation) {
    const runtime::Instant begun = api_.runtime().now();
    runtime::Instant heard = begun;
    runtime::Instant moved = begun;
    std::string told;
    for (;;) {
      co_await api_.runtime().sleep_for(look_interval);
      auto object = co_await api_.get(cluster::cluster_versions, "", cluster::cluster_version_name);
      const runtime::Instant now = api_.runtime().now();
      if (!object) {
        if (now - heard > silence_max) throw std::runtime_error("no API server answers any more: " + object.error().message);
        continue;
      }
      heard = now;
      const Json& status = runtime::find(object.value(), {"status"});
      if (runtime::integer_at(status, {"observedGeneration"}) < generation) continue;
      const std::string line = describe(status);
      if (line != told) std::printf("%8.1f s  %s\n", runtime::seconds(now - begun), runtime::printable(line).c_str());
      std::fflush(stdout);
      told = line;
      if (client::condition_status(object.value(), "Progressing") == "True") {
        moved = now;
        continue;
      }
      if (text_at(status, {"version"}) == version_) co_return 0;
      if (now - moved < rest_min) continue;
      const std::string failure = text_at(status, {"failure"});
      std::cerr << "error: "
                << runtime::printable(failure.empty() ? "the operator has paused, and " + text_at(status, {"version"}) + " runs" : failure)
                << std::endl;
      co_return 1;
    }
  }

  static std::string describe(const Json& status) {
    std::string line = text_at(status, {"progress"});
    if (runtime::integer_at(status, {"upgrade", "steps"}, 1) == 2 && !runtime::bool_at(status, {"upgrade", "back"})) {
      line += "  step " + text_at(status, {"step"});
    }
    if (!text_at(status, {"upgrade", "provingSince"}).empty()) line += "  going back is " + text_at(status, {"wayBack"});
    const std::string failure = text_at(status, {"failure"});
    if (!failure.empty()) line += "  failure: " + failure;
    for (const Json& component : runtime::list_at(status, {"components"})) {
      const std::string state = text_at(component, {"state"});
      if (state == "NotStarted" || state == "Completed") continue;
      line += "  " + text_at(component, {"name"}) + " " + std::to_string(runtime::integer_at(component, {"done"})) + " of " +
              std::to_string(runtime::integer_at(component, {"of"}));
      if (state != "Running") line += " (" + state + ")";
    }
    return line;
  }

  client::KubernetesClient& api_;
  const UpgradeCommand& command_;
  ComponentVersion to_;
  std::optional<runtime::Duration> proving_time_;
  std::string version_;
};

std::optional<runtime::Duration> read_proving_time(const std::string& text) {
  if (text.empty()) return std::nullopt;
  runtime::Duration time{};
  if (runtime::parse_go_duration(text, time) && time >= runtime::Duration::zero()) return time;
  throw UsageError("--proving-time: \"" + text + "\" is not a duration; expected one such as 10m, or 0s");
}

}  // namespace

int upgrade(const Installation& installation, const UpgradeCommand& command) {
  const std::optional<runtime::Duration> proving_time = read_proving_time(command.proving_time);
  auto to = cluster::parse_version(command.to);
  if (!to) throw UsageError("--to: " + to.error().message);
  const std::string directory = directory_of(installation, command.name);
  if (!driver::process::read_supervisor_state(directory)) {
    throw UsageError("cluster " + command.name + " is not up; expected the --name of one that is");
  }
  runtime::RealRuntimeOptions options;
  options.stops_on_signal = true;
  options.log_level = runtime::LogLevel::error;
  runtime::RealRuntime runtime(options);
  auto config = client::parse_kubeconfig(history::read_file(directory + "/kubeconfig"), runtime.disk(), directory);
  if (!config) throw std::runtime_error(directory + "/kubeconfig: " + config.error().message);
  client::KubernetesClient api(runtime, std::move(config.value()));
  UpgradeView view(api, command, std::move(to.value()), proving_time);
  return runtime.run_until_complete(view.run());
}

}  // namespace skidpad::cli
