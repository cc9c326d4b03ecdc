#include "controllers/health_checker/addon.hpp"

#include "controllers/health_checker/health_checker.hpp"
#include "controllers/health_checker/scaling/scale_policy.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/health_agent_objects.hpp"
#include "harness/suites/health_checks/suite.hpp"
#include "harness/suites/scaling/suite.hpp"

namespace skidpad::controllers::health_checker {
namespace {

using cluster::access_rule;
using language::Need;
using language::SpanRule;
using runtime::format_go_duration;

std::vector<Json> render(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  const runtime::Duration usual_ping = std::max<runtime::Duration>(std::chrono::seconds(1), timers.node_monitor_grace_period / 10);
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = {"health-checker", "--kubeconfig=/etc/health-checker/kubeconfig.conf", "--bind-address=$(POD_IP)",
                  "--metrics-port=" + std::to_string(pods.metrics_port),
                  "--ping-interval=" + format_go_duration(site.settings.span("ping_interval").value_or(usual_ping).fixed)};
  cluster::add_leader_election(pods.command, timers);
  pods.rules = Json::array({access_rule({"skidpad.dev"}, {"healthchecks"}, {"get", "list", "watch", "create", "update", "delete"}),
                            access_rule({"skidpad.dev"}, {"healthchecks/status"}, {"update"}),
                            access_rule({""}, {"pods"}, {"list", "watch", "delete"}), access_rule({""}, {"nodes"}, {"list", "watch"}),
                            access_rule({"apps"}, {"deployments", "statefulsets", "daemonsets"}, {"list", "watch"}),
                            access_rule({"etcd.database.coreos.com"}, {"etcdclusters"}, {"list", "watch"}),
                            access_rule({"skidpad.dev"}, {"scalepolicies"}, {"list", "watch"}),
                            access_rule({"skidpad.dev"}, {"scalepolicies/status"}, {"update"}),
                            access_rule({"apps"}, {"deployments/scale", "statefulsets/scale"}, {"update"}),
                            access_rule({""}, {"pods"}, {"patch"}),  // to set their deletion cost
                            access_rule({""}, {"events"}, {"create", "patch"})});
  pods.own_namespace_rules = Json::array({access_rule({"coordination.k8s.io"}, {"leases"}, {"get", "create", "update"}),
                                          access_rule({""}, {"configmaps"}, {"get", "list", "watch", "create", "update", "delete"})});
  if (const auto interval = site.settings.span("storm_interval")) {
    pods.command.push_back("--storm-interval=" + format_go_duration(interval->fixed));
  }
  if (const auto delay = site.settings.span("host_remove_delay")) {
    pods.command.push_back("--host-remove-delay=" + format_go_duration(delay->fixed));
    pods.rules.push_back(access_rule({""}, {"nodes"}, {"delete"}));
  }
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  objects.insert(objects.begin(), health_check_definition());
  objects.insert(objects.begin(), scaling::scale_policy_definition());
  std::ranges::move(cluster::health_agent_objects(site), std::back_inserter(objects));
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "health-checker",
      .main = health_checker_main,
      .image = "skidpad/health-checker:1",
      .metrics_port = 9110,
      .layer = "controllers",
      .duty = cluster::Duty::checks_health,
      .word = "health_checker",
      .about = "has containers checked from up to three hosts, and recreates the unhealthy ones",
      .keys = {{"ping_interval", Need::optional,
                "how often each host's agent must answer; a silent host is reconnecting after 6 intervals, and disconnected after 36 more; "
                "a tenth of node_monitor_grace_period when absent, but at least 1s",
                SpanRule{}},
               {"host_remove_delay", Need::optional,
                "a worker's Node is deleted when it has been disconnected for this long, and the controller has run for 180 ping "
                "intervals; never when absent",
                SpanRule{.zero_allowed = true}},
               {"storm_interval", Need::optional,
                "after five replacements, a health check makes only one in this time, until ten such intervals pass without any; 60s when "
                "absent",
                SpanRule{}}},
      .steps = {{"MemberUnhealthy", "all reporters find a container down"},
                {"MemberHealthy", "an unhealthy container is up again"},
                {"Removing", "the replacement of a container has started"},
                {"Creating", "the new container exists, and is initializing"},
                {"Reconciled", "the new container is healthy"},
                {"ReplacementHeld", "an unhealthy container is not replaced for now"},
                {"ReplacementCalledOff", "a replacement was called off before the container was stopped"},
                {"ReplacementFailed", "a replacement did not lead to a healthy container"},
                {"ReportersDisagree", "some hosts reach a container, and others do not"},
                {"HealthCheckRefused", "a HealthCheck or a pod's annotations are invalid"},
                {"ReportRefused", "an agent's report was refused"},
                {"ScaledUp", "a ScalePolicy has added replicas"},
                {"ScaledDown", "a ScalePolicy has removed replicas"},
                {"ScaleLocked", "a ScalePolicy has found no eligible host"},
                {"ScalePolicyRefused", "a ScalePolicy is invalid"},
                {"ScalingFailed", "a workload could not be scaled"},
                {"AssignmentFailed", "an agent could not be given its checks"},
                {"ReconcileFailed", "a HealthCheck could not be reconciled"},
                {"HostNotRemoved", "the Node of a disconnected host stays for now"},
                {"HostReconnecting", "a host has missed six pings"},
                {"HostDisconnected", "a reconnecting host has stayed silent"},
                {"HostActive", "a silent host answers again"},
                {"HostRemoved", "the Node of a disconnected host was deleted"}},
      .objects = render,
      .suite = suites::health_checks::suite,
      .second_suite = suites::scaling::suite,
  };
  return described;
}

}  // namespace skidpad::controllers::health_checker
