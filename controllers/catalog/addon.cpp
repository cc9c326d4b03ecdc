#include "controllers/catalog/addon.hpp"

#include "controllers/catalog/catalog_controller.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/suites/catalog/suite.hpp"

namespace skidpad::controllers::catalog {
namespace {

using cluster::access_rule;

/// For copies of catalogs that are elsewhere.
constexpr char directory[] = "/var/lib/skidpad-catalog";

std::vector<Json> render(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  const Json keep = {"get", "list", "watch", "create", "update", "patch"};
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  const std::string source = site.settings.text(cluster::catalog_source_setting);
  pods.command = {"catalog",
                  "--kubeconfig=/etc/catalog/kubeconfig.conf",
                  "--source=" + source,
                  "--source-interval=" + runtime::format_go_duration(20 * timers.healer_poll_interval),
                  std::string("--directory=") + directory,
                  "--bind-address=$(POD_IP)",
                  "--metrics-port=" + std::to_string(pods.metrics_port),
                  "--poll-interval=" + runtime::format_go_duration(timers.healer_poll_interval)};
  const std::string& new_releases = site.spec.new_releases_from;
  if (!new_releases.empty()) pods.command.push_back("--new-releases-from=" + new_releases);
  cluster::add_leader_election(pods.command, timers);
  pods.rules = Json::array({access_rule({"skidpad.dev"}, {"catalogs", "catalogs/status", "clustertemplates", "clustertemplates/status"}, keep),
                            access_rule({"skidpad.dev"}, {"clusterversions"}, {"get", "list", "watch", "patch"}),
                            access_rule({"apiextensions.k8s.io"}, {"customresourcedefinitions"}, {"create"}),
                            access_rule({""}, {"configmaps"}, new_releases.empty() ? Json{"get", "list", "watch"} : Json{"get", "list", "watch", "create"}),
                            access_rule({""}, {"events"}, {"create", "patch", "update"}),
                            access_rule({"coordination.k8s.io"}, {"leases"}, keep)});
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  for (Json& object : objects) {
    if (runtime::text_at(object, {"kind"}) != "Deployment") continue;
    Json& pod = object["spec"]["template"]["spec"];
    pod["volumes"].push_back({{"name", "copies"}, {"hostPath", {{"path", directory}, {"type", "DirectoryOrCreate"}}}});
    pod["containers"][0]["volumeMounts"].push_back({{"name", "copies"}, {"mountPath", directory}});
  }
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "catalog",
      .main = catalog_main,
      .image = "skidpad/catalog:1",
      .metrics_port = 9105,
      .word = "catalog",
      .about = "offers the template versions of a catalog that the harness serves, and has the cluster upgraded to them; needs `version_operator`",
      .keys = {{"poll_interval", language::Need::optional, "how often it reads the catalog; 3x healer_poll_interval when absent", language::SpanRule{}}},
      .steps = {{"VersionOffered", "a new template version is offered"},
                {"OfferRefused", "a version was requested that is not offered"},
                {"OfferTaken", "an upgrade to a template version has begun"},
                {"TemplateUpgraded", "the new template version runs, and can still be rolled back"},
                {"UpgradeFinished", "the upgrade can no longer be rolled back"},
                {"RollbackStarted", "a rollback to the previous template version has started"},
                {"TemplateRolledBack", "the previous template version runs again"}},
      .objects = render,
      .suite = suites::catalog::suite,
      .needs = cluster::AddonNeed::assembled_cluster,
  };
  return described;
}

}  // namespace skidpad::controllers::catalog
