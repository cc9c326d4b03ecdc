#include "harness/cli/kind/kind_config.hpp"

#include <filesystem>

#include "harness/history/run_directory.hpp"
#include "harness/language/values.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;
using runtime::format_go_duration;
using ComponentFlags = std::map<std::string, std::string>;

/// kubeadm's v1beta3 has flags as a map, and v1beta4 as a list. kind applies only the patch of the version that it writes.
Json cluster_patch(const history::Timers& timers, int minor, const std::string& api_version) {
  const auto extra = [&api_version](const ComponentFlags& flags) {
    Json list = Json::array();
    for (const auto& [name, value] : flags) list.push_back({{"name", name}, {"value", value}});
    return Json{{"extraArgs", api_version == "v1beta3" ? Json(flags) : list}};
  };
  const ComponentFlags election = {{"leader-elect-lease-duration", format_go_duration(timers.leader_lease_duration)},
                                   {"leader-elect-renew-deadline", format_go_duration(timers.leader_renew_deadline)},
                                   {"leader-elect-retry-period", format_go_duration(timers.leader_retry_period)}};
  ComponentFlags manager = election;
  manager["node-monitor-period"] = format_go_duration(timers.node_monitor_period);
  manager["node-monitor-grace-period"] = format_go_duration(timers.node_monitor_grace_period);
  ComponentFlags server;
  server["default-not-ready-toleration-seconds"] = server["default-unreachable-toleration-seconds"] =
      std::to_string(timers.toleration / 1s);
  // An API server that is replaced would otherwise wait for its watches for longer than its node's grace period.
  if (minor >= 27) server["shutdown-watch-termination-grace-period"] = "2s";
  const ComponentFlags etcd = {{"heartbeat-interval", std::to_string(timers.etcd_heartbeat_interval / 1ms)},
                               {"election-timeout", std::to_string(timers.etcd_election_timeout / 1ms)}};
  return {{"apiVersion", "kubeadm.k8s.io/" + api_version}, {"kind", "ClusterConfiguration"}, {"apiServer", extra(server)},
          {"controllerManager", extra(manager)},           {"scheduler", extra(election)},   {"etcd", {{"local", extra(etcd)}}}};
}

Json kubelet_patch(const history::Timers& timers, int minor) {
  Json patch = {{"kind", "KubeletConfiguration"},
                {"nodeStatusUpdateFrequency", format_go_duration(timers.node_status_update_frequency)},
                {"nodeStatusReportFrequency", "5m"},  // its default, which the line above would change
                {"nodeLeaseDurationSeconds", timers.node_lease_duration / 1s},
                {"syncFrequency", format_go_duration(timers.kubelet_sync_frequency)},
                {"fileCheckFrequency", format_go_duration(timers.kubelet_file_check_frequency)}};
  if (minor >= 32) patch["crashLoopBackOff"]["maxContainerRestartPeriod"] = format_go_duration(timers.kubelet_backoff_max);
  if (minor >= 32 && minor < 35) patch["featureGates"]["KubeletCrashLoopBackOffMax"] = true;
  return patch;
}

Json nodes_of_shape(const KindShape& shape) {
  Json nodes = Json::array();
  for (std::size_t i = 0; i < shape.control_planes; ++i) nodes.push_back({{"role", "control-plane"}});
  for (std::size_t i = 0; i < shape.workers; ++i) {
    nodes.push_back({{"role", "worker"}});
    if (shape.zones > 0) {
      nodes.back()["labels"]["topology.kubernetes.io/zone"] = "zone-" + std::to_string(i * shape.zones / shape.workers + 1);
    }
  }
  return nodes;
}

/// Has kubeadm apply the files of a folder to the static pods.
void patch_static_pods(Json& config, const std::string& folder) {
  constexpr const char* on_node = "/opt/skidpad/patches";
  for (Json& node : config["nodes"]) node["extraMounts"].push_back({{"hostPath", folder}, {"containerPath", on_node}, {"readOnly", true}});
  for (const char* kind : {"InitConfiguration", "JoinConfiguration"}) {
    config["kubeadmConfigPatches"].push_back(Json{{"kind", kind}, {"patches", {{"directory", on_node}}}}.dump());
  }
}

}  // namespace

std::string kind_folder(const Installation& installation) {
  return std::filesystem::path(installation.scenario_folder).parent_path() / "kind-configs";
}

history::Timers kind_timers(const std::string& profile) {
  history::Timers usual;
  history::timers_by_name("kind", usual);
  history::Timers timers = usual;
  history::timers_by_name(profile == "fast" || profile == "sparse" ? "eased" : profile, timers);
  if (profile == upgrade_profile) {  // kubeadm's kubelets cannot renew their Leases while the API server on their node is replaced
    timers.node_monitor_grace_period = history::kubernetes().node_monitor_grace_period;
    timers.toleration = history::kubernetes().toleration;
  }
  timers.machine_provision_delay = usual.machine_provision_delay;
  timers.healer_never_joined_after = std::max(timers.healer_never_joined_after, usual.healer_never_joined_after);
  return timers;
}

Json kind_config(const Installation& installation, const KindShape& shape, int minor) {
  const std::string file = kind_folder(installation) + "/" + std::string(language::to_word(shape.topology)) + ".yaml";
  auto read = runtime::parse_yaml(history::read_file(file));
  if (!read) throw std::runtime_error(file + ": " + read.error().message);
  Json config = std::move(read.value());
  if (shape.control_planes > 0) config["nodes"] = nodes_of_shape(shape);
  if (shape.profile == "kubernetes") return config;
  const history::Timers timers = kind_timers(shape.profile);
  for (const Json& patch :
       {cluster_patch(timers, minor, "v1beta3"), cluster_patch(timers, minor, "v1beta4"), kubelet_patch(timers, minor)}) {
    config["kubeadmConfigPatches"].push_back(patch.dump());
  }
  if (shape.profile == upgrade_profile) patch_static_pods(config, kind_folder(installation) + "/patches");
  return config;
}

}  // namespace skidpad::cli
