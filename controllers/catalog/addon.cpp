#include "controllers/catalog/addon.hpp"

#include "controllers/catalog/catalog_controller.hpp"
#include "controllers/catalog/rollout/blueprint_store.hpp"
#include "harness/client/machines/image_patterns.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/suites/catalog/suite.hpp"

namespace skidpad::controllers::catalog {
namespace {

using cluster::access_rule;

/// Holds local copies of remote catalogs.
constexpr char directory[] = "/var/lib/skidpad-catalog";

/// Only a cluster that was made from a template lets the controller change anything but the ClusterVersion.
void allow_rollouts(cluster::ControllerPods& pods, const cluster::AddonSite& site) {
  const auto asked = site.settings.span("progress_deadline");
  const auto deadline = asked ? std::max<runtime::Duration>(asked->fixed, std::chrono::seconds(1))
                              : std::max<runtime::Duration>(60 * site.spec.timers.healer_poll_interval, std::chrono::minutes(1));
  pods.command.insert(pods.command.end(),
                      {"--provider=" + runtime::to_text(site.spec.provider), "--provider-token-file=/etc/catalog/provider-token",
                       "--progress-deadline=" + runtime::format_go_duration(deadline)});
  pods.files["provider-token"] = site.spec.provider_token;
  pods.secret_files = true;
  pods.rules.push_back(access_rule({"skidpad.dev"}, {"clusterversions", "clustertopologies"}, {"list", "update"}));
  pods.rules.push_back(access_rule({""}, {"nodes"}, {"list", "update"}));
  const Json manage = {"list", "create", "update", "delete"};
  Json store = access_rule({""}, {"configmaps"}, {"update"});
  store["resourceNames"] = Json::array({blueprint_store_name});
  pods.own_namespace_rules = Json::array({access_rule({"skidpad.dev"}, {"healthchecks", "scalepolicies"}, manage),
                                          access_rule({"apps"}, {"deployments", "daemonsets"}, manage),
                                          access_rule({""}, {"pods"}, {"list", "delete"}), std::move(store)});
}

std::vector<std::string> runnable_images(const cluster::ClusterSpec& spec) {
  const client::machines::ImagePatterns known = client::machines::parse_image_patterns(spec.image_patterns);
  std::vector<std::string> patterns;
  for (const auto& [pattern, substitute] : known.substitutes) {
    if (substitute.kind != client::machines::ImageKind::stand_in) patterns.push_back(pattern);
  }
  return patterns;
}

language::TextRule any_text_rule(std::string_view expected) {
  return {R"(^[\s\S]+$)", [](std::string_view text) { return !text.empty(); }, expected, true};
}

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
  pods.rules = Json::array(
      {access_rule({"skidpad.dev"}, {"catalogs", "catalogs/status", "clustertemplates", "clustertemplates/status"}, keep),
       access_rule({"skidpad.dev"}, {"clusterversions"}, {"get", "list", "watch", "patch"}),
       access_rule({"apiextensions.k8s.io"}, {"customresourcedefinitions"}, {"create"}),
       access_rule({""}, {"configmaps"}, new_releases.empty() ? Json{"get", "list", "watch"} : Json{"get", "list", "watch", "create"}),
       access_rule({""}, {"events"}, {"create", "patch", "update"}), access_rule({"coordination.k8s.io"}, {"leases"}, keep)});
  if (cluster::upgrades_whole_template(site.spec)) allow_rollouts(pods, site);
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  if (cluster::upgrades_whole_template(site.spec)) {
    objects.insert(objects.begin(), blueprint_store_object(*site.spec.blueprint, runnable_images(site.spec)));
  }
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
      .duty = cluster::Duty::applies_templates,
      .word = "catalog",
      .about =
          "offers the template versions of a catalog that the harness serves, and has the cluster upgraded to them; needs "
          "`version_operator`",
      .keys = {{"poll_interval", language::Need::optional, "how often it reads the catalog; 3x healer_poll_interval when absent",
                language::SpanRule{}},
               {"from_template", language::Need::optional,
                "the cluster is made from this template: its services as in a compose file, with their scales and health checks. "
                "`--from-template` takes its place",
                any_text_rule("a compose file as text")},
               {"to_template", language::Need::optional,
                "likewise the only version on offer, with the first of `releases` or else the same release. `--template` takes its place",
                any_text_rule("a compose file as text")},
               {"fails_with", language::Need::optional,
                "the upgrade to that version must be rolled back, with this text in the status; it must succeed when absent",
                any_text_rule("a part of a message")},
               {"progress_deadline", language::Need::optional,
                "for a batch of that upgrade, besides its interval and initializing timeout; 60x healer_poll_interval and at least a "
                "minute when absent",
                language::SpanRule{}}},
      .steps = {{"VersionOffered", "a new template version is offered"},
                {"OfferRefused", "a version was requested that is not offered"},
                {"OfferTaken", "an upgrade to a template version has begun"},
                {"BatchStarted", "a batch of a service's instances is being replaced"},
                {"UpgradeStalled", "an upgrade or a rollback cannot go on; the message names the service"},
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
