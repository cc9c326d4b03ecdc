#include "harness/scenario/planning/template_upgrade.hpp"

#include "harness/catalog/next_blueprint.hpp"
#include "harness/catalog/offers.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/templated_cluster.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/planning/planned_releases.hpp"

namespace skidpad::scenario {
namespace {

std::string template_controller() { return cluster::word_for(cluster::Duty::applies_templates); }

catalog::TemplateVersion version_in_scenario(const RunPlan& plan, const char* key, const std::string& name) {
  const std::string services = plan.scenario.controllers.settings.at(template_controller()).text(key);
  if (services.empty()) {
    throw UsageError(plan.options.scenario_file + ": controllers." + template_controller() + "." + key +
                     ": is missing; expected both from_template and to_template");
  }
  return {.folder = key,
          .version = name,
          .files = {{"docker-compose.yml", services}, {"rancher-compose.yml", ".catalog: {name: Kubernetes, version: " + name + "}\n"}}};
}

catalog::Blueprint upgraded_blueprint(const RunPlan& plan, const catalog::Blueprint& from, const TemplateUpgrade& upgrade) {
  std::vector<std::string> images;
  for (const auto& [pattern, source] : plan.scenario.images) {
    if (!source.is_stand_in()) images.push_back(pattern);
  }
  catalog::Blueprint next = next_blueprint(from, upgrade.version, upgrade.answers, images);
  if (next.flaws.empty() || next.flaws.front().rule != "invalid") return next;
  throw UsageError((plan.options.template_upgrade ? "" : plan.options.scenario_file + ": controllers.catalog.") +
                   to_text(next.flaws.front().problem));
}

/// The first version has the scenario's initial release. The second has the first of the scenario's `releases`, if it lists any.
TemplateUpgrade take_versions_of_scenario(RunPlan& plan) {
  RunPlan found = plan;
  (void)find_releases(found);  // the plan itself will say what is missing
  const bool keeps_release = (plan.scenario.releases.empty() && plan.options.upgrade_to.empty()) || found.releases.empty();
  const TemplateUpgrade first{version_in_scenario(plan, from_template_setting, found.release + "-1")};
  plan.options.blueprint = std::make_shared<catalog::Blueprint>(upgraded_blueprint(plan, {}, first));
  TemplateUpgrade upgrade{
      version_in_scenario(plan, to_template_setting, (keeps_release ? found.release : found.releases.front().version) + "-2")};
  for (const catalog::TemplateFile& file : upgrade.version.files) upgrade.files[file.name] = file.text;
  return upgrade;
}

}  // namespace

bool upgrades_template(const Scenario& scenario) {
  if (!scenario.controllers.have(cluster::Duty::applies_templates) || !scenario.controllers.have(cluster::Duty::upgrades_cluster)) {
    return false;
  }
  const language::Settings& settings = scenario.controllers.settings.at(template_controller());
  return settings.has(from_template_setting) || settings.has(to_template_setting);
}

std::string why_never_offered(const catalog::Blueprint& from, const catalog::TemplateVersion& to) {
  catalog::Template source{.versions = {to}};
  source.versions.front().verdict.clear();
  source.versions.front().withdrawn.reset();
  const std::string prefix = "a cluster of " + from.version + " is not offered " + to.version + ": ";
  if (const catalog::Offer offer = find_offers(source, {.running = from.version}).front(); !offer.is_offered()) {
    return prefix + "it " + offer.why;
  }
  const auto before = cluster::parse_version(from.release), after = cluster::parse_version(to.release());
  if (!before || !after) return prefix + "one of them names no Kubernetes release";
  const std::string refusal = from.release == to.release() ? "" : cluster::refusal_between(before.value(), after.value());
  return refusal.empty() ? "" : prefix + "of its release " + to.release() + ", " + refusal;
}

std::string choose_template_versions(RunPlan& plan) {
  if (!upgrades_template(plan.scenario)) {
    const auto asks_for_next = [](const Fault& fault) { return fault.kind->word == "change_template" && fault.settings.has("template"); };
    if (std::ranges::any_of(plan.scenario.faults, asks_for_next)) {
      throw UsageError(plan.options.scenario_file +
                       ": controllers.catalog: has no next template for a fault to ask for; expected from_template and to_template");
    }
    if (plan.options.template_upgrade) {
      throw UsageError("--from-template: " + plan.scenario.name + " upgrades to no template; expected a scenario such as template-upgrade");
    }
    return "";
  }
  const bool is_given = plan.options.template_upgrade && plan.options.template_upgrade->version.folder != to_template_setting;
  if (!is_given && plan.options.blueprint && !plan.options.blueprint->digest.empty()) {
    return "the scenario upgrades to a template; --from-template gives the version to start from";
  }
  TemplateUpgrade upgrade = is_given ? *plan.options.template_upgrade : take_versions_of_scenario(plan);
  catalog::Blueprint from = *plan.options.blueprint;
  from.not_run.clear();  // a version without services describes the usual cluster of its release
  plan.options.blueprint = std::make_shared<catalog::Blueprint>(from);
  upgrade.blueprint = upgraded_blueprint(plan, from, upgrade);
  plan.options.template_upgrade = std::make_shared<TemplateUpgrade>(upgrade);
  if (std::string refusal = why_never_offered(from, upgrade.version); !refusal.empty()) return refusal;
  if (is_given) plan.scenario.releases.clear();
  if (is_given && upgrade.blueprint.release != from.release) plan.scenario.releases.push_back({upgrade.blueprint.release, {}});
  std::vector<const cluster::Addon*> needed{cluster::find_addon(cluster::program_for(cluster::Duty::checks_health))};
  if (!has_same_planes(from, upgrade.blueprint)) needed.push_back(cluster::find_addon(cluster::program_for(cluster::Duty::moves_planes)));
  for (const cluster::Addon* addon : needed) {
    plan.scenario.controllers.settings.emplace(addon->key(), language::default_settings(addon->keys));
  }
  return "";
}

catalog::Blueprint with_next_services(const RunPlan& plan) {
  catalog::Blueprint both = *plan.options.blueprint;
  if (plan.options.template_upgrade) {
    std::ranges::copy(plan.options.template_upgrade->blueprint.services, std::back_inserter(both.services));
  }
  return both;
}

void plan_template_upgrade(RunPlan& plan) {
  const auto settings = plan.cluster.controllers.find(template_controller());
  if (settings == plan.cluster.controllers.end() || !plan.options.template_upgrade) return;
  const catalog::Blueprint& next = plan.options.template_upgrade->blueprint;
  settings->second.set(cluster::next_template_setting, next.version);
  plan.header.blueprint["upgrade_to"] = to_json(next);
}

}  // namespace skidpad::scenario
