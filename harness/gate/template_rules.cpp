#include "harness/gate/template_rules.hpp"

#include <algorithm>

namespace skidpad::gate {
namespace {

std::int64_t scale_to_survive_loss(const std::string& component) { return component == "etcd" ? 3 : 2; }

std::optional<catalog::Flaw> unsafe_etcd_check(const catalog::PlannedService& etcd) {
  if (!etcd.health_check || etcd.health_check->strategy == catalog::UnhealthyStrategy::none) return std::nullopt;
  const catalog::HealthCheck& check = *etcd.health_check;
  if (check.strategy != catalog::UnhealthyStrategy::recreate_on_quorum) {
    const std::string strategy = check.strategy ? "recreate" : "is missing, and the default, recreate,";
    return catalog::Flaw{
        "etcd_strategy", etcd.name,
        etcd.problem("health_check.strategy",
                     strategy + " replaces members of etcd even while it has no quorum; expected recreateOnQuorum or none")};
  }
  // A global service has one member per host, and a resilient cluster has at least three hosts.
  const std::int64_t members = etcd.is_global ? 3 : std::max(etcd.scale, etcd.scale_policy ? etcd.scale_policy->most.value_or(0) : 0);
  const std::int64_t majority = members / 2 + 1;
  if (check.quorum.value_or(majority) >= majority) return std::nullopt;
  const std::string what = "a quorum of " + std::to_string(*check.quorum) + " replaces members of etcd without a majority of " +
                           std::to_string(members) + "; expected at least " + std::to_string(majority);
  return catalog::Flaw{"etcd_quorum", etcd.name, etcd.problem("health_check.recreate_on_quorum_strategy_config.quorum", what)};
}

/// skidpad supplies the components that a template lacks. That is right for a template that describes part of a cluster, but would hide a
/// gap in a template for a complete cluster.
std::optional<catalog::Flaw> missing_component(const catalog::Blueprint& blueprint) {
  std::vector<std::string> missing{"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"};
  for (const catalog::PlannedService& service : blueprint.services) std::erase(missing, service.component);
  if (missing.size() != 1 || missing[0] == "kube-proxy") return std::nullopt;
  const std::string file = blueprint.services.front().problem("image", "").file;
  return catalog::Flaw{
      "scale",
      missing[0],
      {file, 0, missing[0],
       "no service runs it, and the other components do not work without it; expected a service with an image and this command"}};
}

bool is_one_node(const language::Target& target) {
  using Choice = language::Target::Choice;
  if (target.choice == Choice::one) return target.count == 1;
  return target.choice == Choice::indexed || target.choice == Choice::etcd_leader || target.choice == Choice::etcd_follower ||
         target.choice == Choice::etcd_minority;
}

bool fault_takes_one(const scenario::Fault& fault, const std::string& component) {
  using history::Effect;
  using Choice = language::Target::Choice;
  if (!is_one_node(fault.target)) return false;
  const history::Effects effects = fault.effects();
  if (fault.process) {
    return *fault.process == (component == "etcd" ? "etcd" : "kube_apiserver") &&
           (effects.has(Effect::process_ended) || effects.has(Effect::process_frozen) || effects.has(Effect::pods_deleted));
  }
  const language::Role role =
      fault.target.choice == Choice::one || fault.target.choice == Choice::indexed ? fault.target.role : language::Role::etcd;
  const bool is_host_lost = effects.has(Effect::power_lost) || effects.has(Effect::machine_gone) || effects.has(Effect::disk_lost);
  return is_host_lost && role == (component == "etcd" ? language::Role::etcd : language::Role::control_plane);
}

}  // namespace

std::vector<catalog::Flaw> flaws_of(const catalog::Blueprint& blueprint, const WantedSurvivals& wanted) {
  std::vector<catalog::Flaw> flaws = blueprint.flaws;
  if (auto flaw = missing_component(blueprint)) flaws.push_back(std::move(*flaw));
  if (const catalog::PlannedService* etcd = blueprint.find("etcd")) {
    if (auto flaw = unsafe_etcd_check(*etcd)) flaws.push_back(std::move(*flaw));
  }
  for (const auto& [component, by] : wanted) {
    const catalog::PlannedService* service = blueprint.find(component);
    const std::int64_t least = scale_to_survive_loss(component);
    if (service == nullptr || service->is_global || service->scale >= least) continue;
    const std::string noun = component == "etcd" ? "etcd member" : "API server";
    const std::string has = service->scale == 1 ? "a single " + noun : std::to_string(service->scale) + " " + noun + "s";
    const std::string what =
        "the template has " + has + ", and " + by + " wants the loss of one survived; expected at least " + std::to_string(least);
    flaws.push_back({"loss_not_survived", service->name, service->problem(service->scale_policy ? "scale_policy.max" : "scale", what)});
  }
  return flaws;
}

bool takes_one_away(const scenario::Scenario& scenario, const std::string& component) {
  const std::int64_t count = component == "etcd" ? scenario.topology.etcd : scenario.topology.control_plane;
  return count >= scale_to_survive_loss(component) &&
         std::ranges::any_of(scenario.faults, [&](const scenario::Fault& fault) { return fault_takes_one(fault, component); });
}

}  // namespace skidpad::gate
