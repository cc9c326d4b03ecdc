#include "controllers/version_operator/addon.hpp"

#include <algorithm>

#include "controllers/common/managed_objects.hpp"
#include "controllers/version_operator/version_operator.hpp"
#include "harness/catalog/blueprint.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/history/proving_time.hpp"
#include "harness/suites/upgrades/suite.hpp"

namespace skidpad::controllers::version_operator {
namespace {

using cluster::access_rule;
using language::Need;
using language::SpanRule;
using runtime::Duration;
using runtime::format_go_duration;

void mount_backups(Json& pod_spec) {
  pod_spec["volumes"].push_back(
      {{"name", "etcd-backups"}, {"hostPath", {{"path", cluster::upgrade_backup_directory}, {"type", "DirectoryOrCreate"}}}});
  pod_spec["containers"][0]["volumeMounts"].push_back({{"name", "etcd-backups"}, {"mountPath", cluster::upgrade_backup_directory}});
}

void allow_etcd_backups(cluster::ControllerPods& pods, const cluster::EtcdCredentials& etcd) {
  cluster::give_etcd_access(pods, etcd);
  pods.command.push_back(std::string("--etcd-backup-dir=") + cluster::upgrade_backup_directory);
}

void grant_rights(cluster::ControllerPods& pods, bool self_hosted) {
  const Json keep = {"get", "list", "watch", "create", "update", "patch"};
  pods.rules =
      Json::array({access_rule({"skidpad.dev"}, {"clusterversions", "clusterversions/status"}, keep),
                   access_rule({"apiextensions.k8s.io"}, {"customresourcedefinitions"}, {"create"}), access_rule({""}, {"pods"}, {"list"}),
                   access_rule({""}, {"pods/eviction"}, {"create"}), access_rule({""}, {"nodes"}, {"get", "list", "patch"}),
                   // Kubernetes has removed API versions of these resources. Clients that still use one are reported before an
                   // upgrade.
                   access_rule({"flowcontrol.apiserver.k8s.io"}, {"flowschemas", "prioritylevelconfigurations"}, {"list"}),
                   access_rule({""}, {"events"}, {"create", "patch", "update"})});
  Json workloads = access_rule({"apps"}, {"daemonsets", "deployments"}, {"get", "update"});
  workloads["resourceNames"] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy", pods.name};
  pods.own_namespace_rules =
      Json::array({std::move(workloads), access_rule({""}, {"pods"}, {"watch", self_hosted ? "delete" : "patch"}),
                   access_rule({""}, {"configmaps"}, {"list"}), access_rule({"coordination.k8s.io"}, {"leases"}, keep)});
}

/// The right to start pods in kube-system allows nearly anything, so the operator gets it only if its releases need it.
void allow_release_extras(cluster::ControllerPods& pods, const cluster::AddonSite& site) {
  const auto any_has = [&site](std::string cluster::KubernetesRelease::* part) {
    return (site.settings.has("manages_objects") && site.settings.flag("manages_objects")) ||
           !std::ranges::all_of(site.spec.releases, std::ranges::empty, part);
  };
  if (any_has(&cluster::KubernetesRelease::objects)) {
    for (const Json& rule : managed_objects_rules()) pods.own_namespace_rules.push_back(rule);
  }
  if (any_has(&cluster::KubernetesRelease::migration)) {
    pods.own_namespace_rules.push_back(access_rule({"batch"}, {"jobs"}, {"list", "create", "delete"}));
    pods.own_namespace_rules.push_back(access_rule({""}, {"configmaps"}, {"create"}));
  }
}

std::vector<Json> render(const cluster::AddonSite& site) {
  using namespace std::chrono_literals;
  const history::Timers& timers = site.spec.timers;
  // Releases for real nodes include no etcd, so there the operator gets neither etcd's keys nor a host folder.
  const bool is_real = site.spec.components.contains("kubelet") && site.spec.components.at("kubelet").owner == "cluster";
  // Do not poll a real API server too often.
  const Duration poll_interval = std::max<Duration>(timers.healer_poll_interval, is_real ? 5s : 0s);
  const auto deadline = site.settings.span("progress_deadline"), proving_time = site.settings.span("proving_time");
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = cluster::image_of(site.spec, pods.name);
  pods.metrics_port = addon().metrics_port;
  pods.command = {
      "version-operator", "--kubeconfig=/etc/version-operator/kubeconfig.conf", "--provider=" + runtime::to_text(site.spec.provider),
      "--provider-token-file=/etc/version-operator/provider-token", "--bind-address=$(POD_IP)",
      "--metrics-port=" + std::to_string(pods.metrics_port), "--poll-interval=" + format_go_duration(poll_interval),
      "--min-ready-period=" + format_go_duration(std::max<Duration>(timers.healer_poll_interval, 1s)),
      // Starting a program takes a minimum time, whatever the timer profile says.
      "--progress-deadline=" +
          format_go_duration(deadline ? deadline->fixed : std::max<Duration>(60 * timers.healer_poll_interval, is_real ? 150s : 60s)),
      "--proving-time=" + format_go_duration(proving_time ? proving_time->fixed : history::proving_time(timers))};
  pods.files = {{"provider-token", site.spec.provider_token}};
  if (is_real) pods.command.emplace_back("--settle-period=20s");
  else allow_etcd_backups(pods, site.etcd);
  if (!site.spec.self_hosted) pods.command.push_back("--static-pods=true");
  cluster::add_leader_election(pods.command, timers);
  grant_rights(pods, site.spec.self_hosted);
  allow_release_extras(pods, site);
  for (const std::string name : {"controller-manager", "scheduler"}) {
    if (site.spec.blueprint) {
      pods.command.push_back("--" + name + "-scale=" + std::to_string(site.spec.blueprint->scale_of("kube-" + name, 0)));
    }
  }
  if (cluster::upgrades_whole_template(site.spec)) {
    pods.command.emplace_back("--proxies-one-by-one=true");
    pods.own_namespace_rules.push_back(access_rule({""}, {"pods"}, {"delete"}));
    pods.own_namespace_rules.push_back(access_rule({"skidpad.dev"}, {"healthchecks"}, {"list"}));
  }
  pods.secret_files = true;
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  if (is_real) return objects;
  for (Json& object : objects) {
    // A self-hosted control plane renews this Secret.
    if (runtime::text_at(object, {"kind"}) == "Secret") {
      object["metadata"]["annotations"]["skidpad.dev/renew-etcd-certificates"] = "etcd-client";
    }
    if (runtime::text_at(object, {"kind"}) == "Deployment") mount_backups(object["spec"]["template"]["spec"]);
  }
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "version-operator",
      .main = version_operator_main,
      .image = "skidpad/version-operator",
      .released = true,
      .metrics_port = 9104,
      .duty = cluster::Duty::upgrades_cluster,
      .word = "version_operator",
      .about = "upgrades the cluster to another Kubernetes release, and rolls it back",
      .keys = {{"progress_deadline", Need::optional,
                "a release is rolled back if no further instance becomes ready within this time; the timer profile's value when absent",
                SpanRule{}},
               {"manages_objects", Need::optional,
                "true: it gets the permissions for migrations and managed objects, even if none of `releases` has any",
                language::FlagRule{}},
               {"proving_time", Need::optional,
                "how long a new minor version emulates the previous one, or `0s`; the timer profile's value when absent",
                SpanRule{.zero_allowed = true}}},
      .steps = {{"UpgradeStarted", "an upgrade has begun"},
                {"UpgradeRefused", "a requested upgrade was refused"},
                {"UpgradePaused", "the upgrade has paused before the next component, on request"},
                {"ComponentStarted", "the first instance of a component is being replaced"},
                {"ApiServerReplaced", "one more API server serves in the new version"},
                {"ProvingStarted", "the control plane runs the new version and emulates the previous one"},
                {"ReleaseProven", "the control plane no longer emulates the previous version"},
                {"NodeDrained", "a node has been drained"},
                {"NodeUpgraded", "a node is Ready with its new kubelet, and uncordoned"},
                {"ComponentCompleted", "all instances of a component run the new version"},
                {"UpgradeCompleted", "everything runs the new version"},
                {"EtcdUpgradeStarted", "the upgrade of the cluster's own etcd has started"},
                {"EtcdMemberReplaced", "one more etcd member runs the new release"},
                {"EtcdUpgradeCompleted", "all etcd members run the new release"},
                {"EtcdUpgradeRefused", "etcd stays at its release; the message says why"},
                {"EtcdUpgradeFailed", "the new etcd release does not start, and is rolled back"},
                {"UpgradeFailed", "the upgrade has failed"},
                {"MigrationStarted", "the release's migration Job has been created"},
                {"MigrationCompleted", "the migration has succeeded, and has its marker"},
                {"ObjectsApplied", "the release's managed objects have been applied"},
                {"ObjectsPruned", "managed objects that the release lacks have been deleted"},
                {"RollbackStarted", "a rollback to the previous version has started"},
                {"RollbackCompleted", "everything runs the previous version again"}},
      .work_marks = {"skidpad.dev/upgrading-kubelet", "skidpad.dev/update-strategy-before"},
      .objects = render,
      .suite = suites::upgrades::suite,
      .needs = cluster::AddonNeed::new_machines,
      .api_group = "skidpad.dev",
  };
  return described;
}

}  // namespace skidpad::controllers::version_operator
