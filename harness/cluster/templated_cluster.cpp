#include "harness/cluster/templated_cluster.hpp"

#include "controllers/common/managed_objects.hpp"
#include "harness/catalog/blueprint_objects.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/client/machines/template_flags.hpp"
#include "harness/cluster/addon.hpp"

namespace skidpad::cluster {
namespace {

struct TimerFlag {
  std::string_view prefix;
  runtime::Duration history::Timers::* timer;
  const char* unit;        ///< the unit of a bare number
  std::string_view group;  ///< timers of one group must be consistent
};

constexpr TimerFlag template_timer_flags[] = {
    {"--heartbeat-interval=", &history::Timers::etcd_heartbeat_interval, "ms", "etcd"},
    {"--election-timeout=", &history::Timers::etcd_election_timeout, "ms", "etcd"},
    {"--leader-elect-lease-duration=", &history::Timers::leader_lease_duration, "", "leader"},
    {"--leader-elect-renew-deadline=", &history::Timers::leader_renew_deadline, "", "leader"},
    {"--leader-elect-retry-period=", &history::Timers::leader_retry_period, "", "leader"},
    {"--node-monitor-period=", &history::Timers::node_monitor_period, "", "nodes"},
    {"--node-monitor-grace-period=", &history::Timers::node_monitor_grace_period, "", "nodes"},
    {"--node-status-update-frequency=", &history::Timers::node_status_update_frequency, "", "nodes"},
    {"--default-not-ready-toleration-seconds=", &history::Timers::toleration, "s", "toleration"},
    {"--default-unreachable-toleration-seconds=", &history::Timers::toleration, "s", "toleration"},
    {"--sync-frequency=", &history::Timers::kubelet_sync_frequency, "", "sync"},
    {"--file-check-frequency=", &history::Timers::kubelet_file_check_frequency, "", "files"}};

/// The longest that any service sets; zero if none does.
runtime::Duration timer_in_template(const catalog::Blueprint& blueprint, const TimerFlag& timer) {
  runtime::Duration longest{};
  for (const catalog::PlannedService& service : blueprint.services) {
    runtime::Duration last{};
    for (const std::string& flag : service.flags) {
      if (flag.starts_with(timer.prefix) && !runtime::parse_go_duration(flag.substr(timer.prefix.size()) + timer.unit, last)) last = {};
    }
    longest = std::max(longest, last);
  }
  return std::min<runtime::Duration>(longest, std::chrono::hours(24));
}

}  // namespace

PlaneLayout layout_for(const catalog::Blueprint& blueprint, PlaneLayout usual) {
  PlaneLayout layout{usual.type, blueprint.scale_of("etcd", usual.etcd), blueprint.scale_of("kube-apiserver", usual.control_plane),
                     usual.workers};
  if (layout.type == TopologyType::standalone && layout.etcd + layout.control_plane > 2) layout.type = TopologyType::overlapping_planes;
  if (blueprint.separates_planes) layout.type = TopologyType::separated_planes;
  // The control-plane nodes carried the workload, so add as many workers.
  if (layout.type == TopologyType::separated_planes && usual.type != layout.type && layout.workers == 0) {
    layout.workers = usual.control_plane;
  }
  return layout;
}

void take_timers(const catalog::Blueprint& blueprint, history::Timers& timers) {
  const history::Timers stock = history::kubernetes();
  std::set<std::string_view> groups;
  for (const TimerFlag& flag : template_timer_flags) {
    if (timer_in_template(blueprint, flag) > runtime::Duration::zero()) groups.insert(flag.group);
  }
  for (const TimerFlag& flag : template_timer_flags) {
    if (groups.contains(flag.group)) timers.*flag.timer = stock.*flag.timer;
  }
  for (const TimerFlag& flag : template_timer_flags) {
    if (const auto set = timer_in_template(blueprint, flag); set > runtime::Duration::zero()) timers.*flag.timer = set;
  }
  // Each component's own timers are consistent, but the longest values across two components may not be.
  if (timers.leader_renew_deadline <= timers.leader_retry_period) timers.leader_renew_deadline = stock.leader_renew_deadline;
  if (timers.leader_lease_duration <= timers.leader_renew_deadline) timers.leader_lease_duration = stock.leader_lease_duration;
}

void add_controllers_for(const catalog::Blueprint& blueprint, std::map<std::string, language::Settings, std::less<>>& controllers) {
  const auto needs_it = [](const catalog::PlannedService& service) {
    return service.running_check || (service.scale_policy && service.component.empty());
  };
  const Addon& checker = *find_addon("health-checker");
  if (std::ranges::any_of(blueprint.services, needs_it)) controllers.emplace(checker.key(), language::default_settings(checker.keys));
}

bool upgrades_whole_template(const ClusterSpec& spec) {
  const auto settings = spec.controllers.find("catalog");
  return spec.blueprint && settings != spec.controllers.end() &&
         (settings->second.has(catalog_source_setting) || settings->second.has(next_template_setting));
}

void allow_stand_ins(ClusterSpec& spec) {
  client::machines::ImagePatterns patterns = client::machines::parse_image_patterns(spec.image_patterns);
  patterns.substitutes[std::string(catalog::stand_in_prefix) + "*"] = {};
  spec.image_patterns = to_text(patterns);
}

std::vector<std::string> template_flags_for(const ClusterSpec& spec, std::string_view component, bool on_worker) {
  const catalog::PlannedService* service = spec.blueprint ? spec.blueprint->find(component, on_worker) : nullptr;
  return service == nullptr ? std::vector<std::string>() : service->flags;
}

std::map<std::string, std::string> template_labels_for(const ClusterSpec& spec, const NodePlan& node) {
  using catalog::Plane;
  std::map<std::string, std::string> all;
  if (!spec.blueprint) return all;
  for (const auto& [plane, labels] : spec.blueprint->host_labels) {
    if ((plane == Plane::etcd && node.etcd) || (plane == Plane::orchestration && node.control_plane) ||
        (plane == Plane::compute && node.worker)) {
      all.insert(labels.begin(), labels.end());
    }
  }
  return all;
}

bool is_within_scale(const ClusterSpec& spec, const ClusterPlan& plan, const NodePlan& node, std::string_view component) {
  const auto nodes = plan.control_plane_nodes();
  const std::size_t scale = spec.blueprint ? spec.blueprint->scale_of(component, nodes.size()) : nodes.size();
  return scale >= nodes.size() || std::ranges::count(std::span(nodes).first(scale), node.name, &NodePlan::name) > 0;
}

void fit_self_hosted_workload(const catalog::Blueprint& blueprint, Json& workload) {
  const std::string name = client::name_of(workload);
  Json& spec = workload["spec"];
  if (const catalog::PlannedService* service = blueprint.find(name)) {
    client::machines::set_template_flags(spec["template"], name, service->flags);
  }
  if (spec.contains("replicas")) spec["replicas"] = blueprint.scale_of(name, spec["replicas"].get<std::size_t>());
  if (name != "etcd-certificates") return;
  // Some members may be on control-plane nodes, whose checkpointers renew their certificates.
  const Json elsewhere = {{"key", catalog::role_label_of(catalog::Plane::orchestration)}, {"operator", "DoesNotExist"}};
  spec["template"]["spec"]["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"][0]
      ["matchExpressions"][0] = elsewhere;
}

runtime::Task<runtime::Result<void>> create_template_objects(client::KubernetesClient& admin, const catalog::Blueprint& blueprint) {
  controllers::ManagedObjects objects(admin, "template");
  const Json list = catalog::objects_of(blueprint);
  const runtime::Instant due = admin.runtime().now() + std::chrono::minutes(1);
  for (;;) {
    auto difference = co_await objects.compare(list);
    runtime::Result<void> applied = runtime::success();
    if (difference) applied = co_await objects.apply(difference.value().outdated);
    else applied = difference.error();
    if (applied || applied.error().code == runtime::ErrorCode::invalid || admin.runtime().now() > due) co_return applied;
    co_await admin.runtime().sleep_for(std::chrono::milliseconds(200));
  }
}

}  // namespace skidpad::cluster
