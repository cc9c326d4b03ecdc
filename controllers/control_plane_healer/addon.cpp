#include "controllers/control_plane_healer/addon.hpp"

#include "controllers/control_plane_healer/control_plane_healer.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/moving_planes.hpp"
#include "harness/suites/control_plane_healing/suite.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

using cluster::access_rule;
using language::Need;
using language::SpanRule;
using runtime::format_go_duration;

Json templates_for(const cluster::AddonSite& site) {
  Json templates = Json::array_t(site.control_plane_templates.begin(), site.control_plane_templates.end());
  if (!templates.empty()) return cluster::planes_can_move(site.spec) ? templates.front() : templates;
  for (const cluster::NodePlan& node : site.plan.nodes) {
    if (!node.control_plane && !node.etcd) continue;
    Json labels = {{"role", node.control_plane ? "control-plane" : "etcd"}};
    if (node.etcd) labels["etcd"] = "true";
    templates.push_back({{"name", node.name}, {"labels", std::move(labels)}});
  }
  return templates;
}

std::vector<std::string> command_for(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  const auto limits = suites::control_plane_healing::limits_of(site.settings, timers);
  std::vector<std::string> command = {"control-plane-healer",
                                      "--kubeconfig=/etc/control-plane-healer/kubeconfig.conf",
                                      "--provider=" + runtime::to_text(site.spec.provider),
                                      "--provider-token-file=/etc/control-plane-healer/provider-token",
                                      "--templates=/etc/control-plane-healer/templates.json",
                                      "--bind-address=$(POD_IP)",
                                      "--metrics-port=" + std::to_string(addon().metrics_port),
                                      "--poll-interval=" + format_go_duration(timers.healer_poll_interval),
                                      "--node-monitor-grace-period=" + format_go_duration(timers.node_monitor_grace_period),
                                      "--drain-timeout=" + format_go_duration(2 * timers.toleration),
                                      "--unhealthy-after=" + format_go_duration(limits.unhealthy_after),
                                      "--never-joined-after=" + format_go_duration(limits.never_joined_after),
                                      "--handover-timeout=" + format_go_duration(limits.handover_timeout),
                                      "--min-healthy-period=" + format_go_duration(limits.min_healthy_period),
                                      "--retry-period=" + format_go_duration(limits.retry_period),
                                      "--max-retry=" + std::to_string(limits.max_retry)};
  if (site.settings.flag("repair_quorum")) {
    const language::TimeSpan every = site.settings.span("snapshot_every").value_or(language::TimeSpan(30 * timers.healer_poll_interval));
    command.insert(command.end(),
                   {"--repair-quorum=true", "--snapshot-every=" + format_go_duration(every.fixed), "--snapshot-directory=/snapshots"});
  }
  if (limits.paused) command.emplace_back("--paused=true");
  cluster::add_leader_election(command, timers);
  return command;
}

Json own_object_rule(const char* group, const char* resource, const std::string& name) {
  Json rule = access_rule({group}, {resource}, {"get", "update"});
  rule["resourceNames"] = Json::array({name});
  return rule;
}

/// So that an instance is left, whichever machine survives.
void put_one_on_each_node(Json& deployment) {
  const Json term = {{"topologyKey", "kubernetes.io/hostname"}, {"labelSelector", deployment["spec"]["selector"]}};
  deployment["spec"]["template"]["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] =
      Json::array({term});
  deployment["spec"]["strategy"] = {{"type", "RollingUpdate"}, {"rollingUpdate", {{"maxSurge", 0}, {"maxUnavailable", 1}}}};
}

void add_snapshot_volume(Json& deployment) {
  Json& pod = deployment["spec"]["template"]["spec"];
  pod["volumes"].push_back({{"name", "snapshots"}, {"emptyDir", Json::object()}});
  pod["containers"][0]["volumeMounts"].push_back({{"name", "snapshots"}, {"mountPath", "/snapshots"}});
}

std::vector<Json> render(const cluster::AddonSite& site) {
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.replicas = site.plan.control_plane_nodes().size();
  pods.metrics_port = addon().metrics_port;
  pods.command = command_for(site);
  pods.rules = Json::array({access_rule({""}, {"nodes"}, {"get", "patch", "delete"}), access_rule({""}, {"pods"}, {"list", "delete"}),
                            access_rule({""}, {"pods/eviction"}, {"create"}), access_rule({""}, {"events"}, {"create", "patch"})});
  if (cluster::planes_can_move(site.spec)) {
    pods.command.emplace_back("--follow-topology=true");
    pods.rules.push_back(access_rule({"skidpad.dev"}, {"clustertopologies"}, {"get"}));
  }
  pods.own_namespace_rules =
      Json::array({access_rule({""}, {"configmaps"}, {"create"}), access_rule({"coordination.k8s.io"}, {"leases"}, {"create"}),
                   own_object_rule("", "configmaps", pods.name + "-state"), own_object_rule("coordination.k8s.io", "leases", pods.name)});
  pods.files = {{"templates.json", templates_for(site).dump()}, {"provider-token", site.spec.provider_token}};
  cluster::give_etcd_access(pods, site.etcd);
  pods.secret_files = true;
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  put_one_on_each_node(objects.back());
  if (site.settings.flag("repair_quorum")) add_snapshot_volume(objects.back());
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "control-plane-healer",
      .main = control_plane_healer_main,
      .image = "skidpad/control-plane-healer:1",
      .metrics_port = 9100,
      .layer = "controllers",
      .duty = cluster::Duty::replaces_control_plane,
      .word = "control_plane_healer",
      .about = "replaces control-plane and etcd machines, together with their etcd members; for static pods only",
      .keys = {{"enabled", Need::optional, "whether it runs", language::FlagRule{}, true},
               {"paused", Need::optional, "runs, but must not act", language::FlagRule{}, false},
               {"unhealthy_after", Need::optional,
                "a machine is replaced when it has been unhealthy for this long; healer_unhealthy_after when absent", SpanRule{}},
               {"never_joined_after", Need::optional,
                "a new machine that is not healthy by then has failed; healer_never_joined_after when absent", SpanRule{}},
               {"repair_quorum", Need::optional,
                "restarts etcd from a survivor or a snapshot when the machines of its quorum are destroyed; this can lose writes",
                language::FlagRule{}, false},
               {"snapshot_every", Need::optional,
                "with repair_quorum: the time between snapshots, or 0s for none; 30x healer_poll_interval when absent",
                SpanRule{.zero_allowed = true}},
               {"max_retry", Need::optional, "the most retries in a row for one machine", language::CountRule{0, 100}, std::uint32_t{5}},
               {"retry_period", Need::optional, "the wait before a retry; 6x healer_poll_interval when absent",
                SpanRule{.zero_allowed = true}},
               {"min_healthy_period", Need::optional,
                "replacing a replacement sooner counts as a retry; 360x healer_poll_interval when absent", SpanRule{}}},
      .steps = {{"RemediationStarted", "the replacement of a control-plane machine has started"},
                {"LeadershipMoved", "etcd's leadership has left the old machine"},
                {"MachineCreated", "the old machine and its member are gone, and a new machine was created"},
                {"RemediationFinished", "the new machine is healthy, and its member votes"},
                {"RemediationFailed", "the new machine failed to join"},
                {"QuorumRepaired", "etcd was restarted from one member, and the API is back"},
                {"RemediationWithdrawn", "the old machine stays, because it is healthy again or a gate has closed"},
                {"RemediationStalled", "a step of the replacement keeps failing"},
                {"LeadershipNotMoved", "an attempt to move etcd's leadership has failed"},
                {"Deferred", "a replacement has to wait"},
                {"CannotBeRemediated", "a replacement was refused"}},
      .work_marks = {"skidpad.dev/cordoned-for-replacement"},
      .objects = render,
      .suite = suites::control_plane_healing::suite,
      .needs = cluster::AddonNeed::new_machines,
  };
  return described;
}

}  // namespace skidpad::controllers::control_plane_healer
