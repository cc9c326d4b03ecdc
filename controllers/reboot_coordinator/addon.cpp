#include "controllers/reboot_coordinator/addon.hpp"

#include "controllers/reboot_coordinator/reboot_coordinator.hpp"
#include "controllers/reboot_coordinator/rules.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/history/reboot_patience.hpp"
#include "harness/suites/reboots/suite.hpp"

namespace skidpad::controllers::reboot_coordinator {
namespace {

using cluster::access_rule;
using runtime::format_go_duration;

std::vector<Json> render(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = {
      "reboot-coordinator",
      "--kubeconfig=/etc/reboot-coordinator/kubeconfig.conf",
      "--provider=" + runtime::to_text(site.spec.provider),
      "--provider-token-file=/etc/reboot-coordinator/provider-token",
      "--bind-address=$(POD_IP)",
      "--metrics-port=" + std::to_string(pods.metrics_port),
      "--poll-interval=" + format_go_duration(timers.healer_poll_interval),
      "--drain-timeout=" + format_go_duration(history::reboot_drain_timeout(timers)),
      "--reboot-timeout=" + format_go_duration(history::reboot_timeout(timers)),
      "--settle-time=" + format_go_duration(std::min(timers.node_monitor_grace_period * 3 / 2, history::reboot_timeout(timers) / 2))};
  cluster::add_leader_election(pods.command, timers);
  pods.rules = Json::array({access_rule({""}, {"nodes"}, {"list", "patch"}), access_rule({""}, {"pods"}, {"list"}),
                            access_rule({""}, {"pods/eviction"}, {"create"}), access_rule({""}, {"events"}, {"create", "patch"}),
                            access_rule({"coordination.k8s.io"}, {"leases"}, {"get"})});
  pods.own_namespace_rules = Json::array({access_rule({"coordination.k8s.io"}, {"leases"}, {"create", "update"})});
  pods.files = {{"provider-token", site.spec.provider_token}};
  cluster::give_etcd_access(pods, site.etcd);
  pods.secret_files = true;
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  for (Json& object : objects) {
    if (runtime::text_at(object, {"kind"}) == "Secret") {
      object["metadata"]["annotations"]["skidpad.dev/renew-etcd-certificates"] = "etcd-client";
    }
  }
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "reboot-coordinator",
      .main = reboot_coordinator_main,
      .image = "skidpad/reboot-coordinator:1",
      .metrics_port = 9109,
      .layer = "controllers",
      .word = "reboot_coordinator",
      .about = "reboots the nodes that ask for it, one at a time",
      .steps = {{"RebootWaiting", "a node needs a reboot, and something holds it back"},
                {"RebootStarted", "a node is about to be drained for its reboot"},
                {"RebootDrained", "the node is empty, and about to be powered off"},
                {"RebootPowerCycled", "its machine is on again"},
                {"RebootFinished", "the node is Ready again, and its checks are true"},
                {"RebootTimedOut", "the node did not come back in time, and others may reboot"},
                {"DrainTimedOut", "the node could not be drained in time, and returns to service"}},
      .work_marks = {annotations::step, annotations::since, annotations::cordon, annotations::boots, annotations::heartbeat},
      .objects = render,
      .suite = suites::reboots::suite,
      .needs = cluster::AddonNeed::provider,
  };
  return described;
}

}  // namespace skidpad::controllers::reboot_coordinator
