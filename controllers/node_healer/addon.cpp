#include "controllers/node_healer/addon.hpp"

#include "controllers/node_healer/node_healer.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/suites/node_healing/suite.hpp"

namespace skidpad::controllers::node_healer {
namespace {

using cluster::access_rule;
using language::Need;
using language::SpanRule;
using runtime::format_go_duration;

/// Formats the amount for the program's flag.
std::string flag_text(const language::Amount& amount) {
  if (amount.is_all()) return "100%";
  if (const auto* count = std::get_if<std::uint32_t>(&amount.value)) return std::to_string(*count);
  return language::to_text(std::get<runtime::Ratio>(amount.value));
}

std::vector<Json> render(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  const Json keep = {"get", "create", "update"};
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = {"node-healer",
                  "--kubeconfig=/etc/node-healer/kubeconfig.conf",
                  "--provider=" + runtime::to_text(site.spec.provider),
                  "--provider-token-file=/etc/node-healer/provider-token",
                  "--worker-template=/etc/node-healer/worker-template.json",
                  "--bind-address=$(POD_IP)",
                  "--metrics-port=" + std::to_string(pods.metrics_port),
                  "--poll-interval=" + format_go_duration(timers.healer_poll_interval),
                  "--unhealthy-after=" + format_go_duration(timers.healer_unhealthy_after),
                  "--never-joined-after=" + format_go_duration(timers.healer_never_joined_after),
                  "--node-monitor-grace-period=" + format_go_duration(timers.node_monitor_grace_period),
                  "--max-unhealthy=" + flag_text(site.settings.amount("max_unhealthy").value())};
  if (site.settings.flag("paused")) pods.command.push_back("--paused=true");
  cluster::add_leader_election(pods.command, timers);
  pods.rules = Json::array({access_rule({""}, {"nodes"}, {"get", "list", "watch", "patch", "delete"}),
                            access_rule({""}, {"pods"}, {"list", "delete"}), access_rule({""}, {"pods/eviction"}, {"create"}),
                            access_rule({""}, {"events"}, {"get", "create", "patch"})});
  pods.own_namespace_rules = Json::array({access_rule({""}, {"configmaps"}, keep), access_rule({"coordination.k8s.io"}, {"leases"}, keep)});
  pods.files = {{"worker-template.json", site.worker_template.dump()}, {"provider-token", site.spec.provider_token}};
  pods.secret_files = true;
  return controller_objects(site.plan, std::move(pods));
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "node-healer",
      .main = node_healer_main,
      .image = "skidpad/node-healer:1",
      .metrics_port = 9100,
      .layer = "controllers",
      .duty = cluster::Duty::replaces_nodes,
      .word = "node_healer",
      .about = "replaces lost nodes by new machines",
      .keys = {{"enabled", Need::optional, "whether it runs", language::FlagRule{}, true},
               {"paused", Need::optional, "runs, but must not act", language::FlagRule{}, false},
               {"unhealthy_after", Need::optional,
                "a node counts as unhealthy when it has been NotReady for this long; the timer profile's value when absent", SpanRule{}},
               {"never_joined_after", Need::optional,
                "a machine that has not joined by then counts as unhealthy; the timer profile's value when absent", SpanRule{}},
               {"max_unhealthy", Need::optional,
                "if more nodes than this are unhealthy, none is replaced (the fuse); percentages round down, to at least one node",
                language::AmountRule{.all_allowed = false, .share_allowed = true, .count = {0, 500}},
                language::Amount(runtime::Ratio{2, 5})}},
      .steps = {{"RemediationStarted", "the replacement of a node has started"},
                {"MachineCreated", "a replacement machine was created; it has not joined yet"},
                {"RemediationFinished", "the new machine has joined and is Ready"},
                {"RemediationFailed", "a replacement failed"},
                {"RemediationRestricted", "replacements are blocked because too many nodes are unhealthy"}},
      .objects = render,
      .suite = suites::node_healing::suite,
      .needs = cluster::AddonNeed::new_machines,
  };
  return described;
}

}  // namespace skidpad::controllers::node_healer
