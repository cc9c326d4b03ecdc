#include "controllers/pod_spreader/addon.hpp"

#include "controllers/pod_spreader/pod_spreader.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/history/spread_patience.hpp"
#include "harness/suites/node_healing/suite.hpp"

namespace skidpad::controllers::pod_spreader {
namespace {

using cluster::access_rule;

std::vector<Json> render(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = {"pod-spreader",
                  "--kubeconfig=/etc/pod-spreader/kubeconfig.conf",
                  "--bind-address=$(POD_IP)",
                  "--metrics-port=" + std::to_string(pods.metrics_port),
                  "--poll-interval=" + runtime::format_go_duration(timers.healer_poll_interval),
                  "--retry-period=" + runtime::format_go_duration(history::spread_retry(timers))};
  cluster::add_leader_election(pods.command, timers);
  pods.rules = Json::array({access_rule({""}, {"nodes", "pods"}, {"get", "list", "watch"}),
                            access_rule({""}, {"pods/eviction"}, {"create"}), access_rule({""}, {"events"}, {"create", "patch", "update"}),
                            access_rule({"coordination.k8s.io"}, {"leases"}, {"get", "list", "watch", "create", "update", "patch"})});
  return controller_objects(site.plan, std::move(pods));
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "pod-spreader",
      .main = pod_spreader_main,
      .image = "skidpad/pod-spreader:1",
      .metrics_port = 9102,
      .layer = "controllers",
      .word = "pod_spreader",
      .about = "moves pods to nodes that came back or are new",
      .steps = {{"PodSpread", "a pod was evicted, so that it starts on another node"}},
      .objects = render,
      .suite = suites::node_healing::suite,
  };
  return described;
}

}  // namespace skidpad::controllers::pod_spreader
