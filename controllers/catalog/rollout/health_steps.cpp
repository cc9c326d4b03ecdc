// The HealthChecks of a part during a rollout.
#include "controllers/catalog/rollout/step.hpp"
#include "controllers/common/health/health_check.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::catalog {
namespace {

/// A HealthCheck's status cannot distinguish a new kubelet from the old one. So the kubelets' HealthCheck is recreated whenever a kubelet
/// has changed.
constexpr char checked_kubelets_annotation[] = "skidpad.dev/checked-kubelets";

std::string digest_of_kubelets(const ObservedCluster& cluster) {
  Json all;
  for (const auto& [node, kubelet] : cluster.kubelets) {
    all[node] = Json::array({runtime::text_at(cluster.find("Node", node), {"status", "nodeInfo", "kubeletVersion"}), kubelet.flags});
  }
  return runtime::to_hex(runtime::sha256(all.dump())).substr(0, 16);
}

Outcome keep_check(const ObservedCluster& cluster, const Json& manifest) {
  const Json& check = cluster.find(manifest);
  const std::string title = "HealthCheck/" + client::name_of(manifest);
  const auto wanted = health::spec_from_json(manifest.at("spec")), present = health::spec_from_json(runtime::find(check, {"spec"}));
  if (!wanted) {
    return {.waits_for = title + " is invalid", .failure = title + " is invalid: " + wanted.error().message, .may_be_left = true};
  }
  if (!present || present.value() != wanted.value()) return write_object(cluster, manifest);
  return {.waits_for = is_observed(check) ? "" : "the health checker has not read " + title};
}

}  // namespace

Outcome put_checks_on_trial(const RolloutInput& in, const Part& part) {
  if (Outcome pruned = prune_objects(in, part, "HealthCheck"); pruned.is_open()) return pruned;
  for (Json manifest : part.objects) {
    if (manifest.at("kind") != "HealthCheck") continue;
    manifest["spec"]["strategy"] = "none";
    manifest["spec"].erase("quorum");
    if (part.name == "kubelet") {
      const std::string digest = digest_of_kubelets(in.cluster);
      manifest["metadata"]["annotations"][checked_kubelets_annotation] = digest;
      const Json& check = in.cluster.find(manifest);
      const bool is_stale = is_of_a_template(check) && client::annotation(check, checked_kubelets_annotation) != digest;
      if (is_stale) return {.waits_for = "the kubelets are checked again", .objects = {{ObjectWrite::Verb::remove, "HealthCheck", check}}};
    }
    if (Outcome kept = keep_check(in.cluster, manifest); kept.is_open()) return kept;
  }
  return {};
}

Outcome enforce_checks(const RolloutInput& in, const Part& part) {
  for (const Json& check : part.objects) {
    if (check.at("kind") != "HealthCheck") continue;
    if (Outcome kept = keep_check(in.cluster, check); kept.is_open()) return kept;
  }
  return {};
}

Outcome await_health(const ObservedPart& observation) {
  Outcome outcome;
  if (!is_observed(observation.workload)) {
    return {.waits_for = "the controller-manager has not read " + client::name_of(observation.workload)};
  }
  for (const PartInstance& instance : observation.instances) {
    if (!instance.is_new || instance.trouble.empty()) continue;
    outcome = {.waits_for = instance.name + " " + instance.trouble, .is_held = instance.is_lost};
    if (!instance.is_lost) break;
  }
  if (!outcome.is_open() && observation.instances.size() < observation.wanted) {
    outcome.waits_for = std::to_string(observation.instances.size()) + " of " + std::to_string(observation.wanted) + " instances exist";
  }
  return outcome;
}

}  // namespace skidpad::controllers::catalog
