#include "fakes/kube_scheduler/volume_binding.hpp"

#include "harness/client/kubernetes/quantity.hpp"

namespace skidpad::fakes::kube_scheduler {

using client::ObjectPointer;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

namespace {

const std::string selected_node = "volume.kubernetes.io/selected-node";

Refusal refuse_for_volumes(std::string reason) {
  Refusal refusal;
  refusal.plugin = Plugin::volumes;
  refusal.reasons.push_back(std::move(reason));
  return refusal;
}

bool is_reached_from(const Json& volume, const Json& node) {
  const Json& terms = find(volume, {"spec", "nodeAffinity", "required", "nodeSelectorTerms"});
  return !terms.is_array() || std::any_of(terms.begin(), terms.end(), [&](const Json& term) { return matches_node_term(term, node); });
}

std::int64_t size_of_volume(const Json& volume) { return client::quantity_milli(find(volume, {"spec", "capacity", "storage"})); }

bool is_kept_by_another_pod(const Json& claim, const ClusterState& cluster) {
  const Json& modes = list_at(claim, {"spec", "accessModes"});
  if (std::find(modes.begin(), modes.end(), "ReadWriteOncePod") == modes.end()) return false;
  for (const NodeFacts* node : cluster.nodes()) {
    for (const auto& [key, other] : node->pods) {
      if (other->namespace_name == client::namespace_of(claim) && client::mounts_claim(*other->pod, client::name_of(claim))) return true;
    }
  }
  return false;
}

bool suits(const Json& volume, const Json& claim) {
  if (find(volume, {"spec", "claimRef"}).is_object() || client::is_deleting(volume)) return false;
  if (text_at(volume, {"spec", "storageClassName"}) != text_at(claim, {"spec", "storageClassName"})) return false;
  if (text_at(volume, {"spec", "volumeMode"}, "Filesystem") != text_at(claim, {"spec", "volumeMode"}, "Filesystem")) return false;
  if (size_of_volume(volume) < client::quantity_milli(find(claim, {"spec", "resources", "requests", "storage"}))) return false;
  const Json& offered = list_at(volume, {"spec", "accessModes"});
  for (const Json& mode : list_at(claim, {"spec", "accessModes"})) {
    if (std::find(offered.begin(), offered.end(), mode) == offered.end()) return false;
  }
  const Json& selector = find(claim, {"spec", "selector"});
  if (!selector.is_object()) return true;
  const auto wanted = client::Selector::from_label_selector(selector);
  return wanted && wanted.value().matches(client::labels_of(volume));
}

}  // namespace

bool is_claim_bound(const Json& claim) {
  return text_at(claim, {"status", "phase"}) == "Bound" && !text_at(claim, {"spec", "volumeName"}).empty() &&
         !client::annotation(claim, "pv.kubernetes.io/bind-completed").empty();
}

VolumeBinding::VolumeBinding(const PodFacts& pod, const VolumeStores& stores, const ClusterState& cluster) : stores_(stores) {
  bool unbound = false;
  for (const Json& volume : list_at(pod.spec(), {"volumes"})) {
    const bool ephemeral = find(volume, {"ephemeral"}).is_object();
    const std::string name = client::claim_name(*pod.pod, volume);
    if (name.empty()) continue;
    const std::string named = "persistentvolumeclaim \"" + name + "\"";
    const ObjectPointer claim = stores_.claims.find(pod.namespace_name, name);
    if (claim == nullptr) {
      problem_ = ephemeral ? "waiting for ephemeral volume controller to create the " + named : named + " not found";
    } else if (text_at(*claim, {"status", "phase"}) == "Lost") {
      problem_ = named + " bound to non-existent persistentvolume \"" + text_at(*claim, {"spec", "volumeName"}) + "\"";
    } else if (client::is_deleting(*claim)) {
      problem_ = named + " is being deleted";
    } else if (is_kept_by_another_pod(*claim, cluster)) {
      problem_ = "node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode";
    }
    if (!problem_.empty()) return;
    const ObjectPointer storage = stores_.classes.find(text_at(*claim, {"spec", "storageClassName"}));
    const bool waits = storage != nullptr && text_at(*storage, {"volumeBindingMode"}) == "WaitForFirstConsumer";
    if (is_claim_bound(*claim)) {
      bound_.push_back(claim);
    } else if (waits && text_at(*claim, {"spec", "volumeName"}).empty()) {
      waiting_.push_back(claim);
    } else {
      unbound = true;
    }
  }
  if (unbound) problem_ = "pod has unbound immediate PersistentVolumeClaims";
}

std::optional<std::vector<VolumeBinding::Step>> VolumeBinding::find_steps(const Json& node) const {
  std::vector<Step> steps;
  std::set<std::string> taken;
  for (const ObjectPointer& claim : waiting_) {
    const std::string chosen = client::annotation(*claim, selected_node);
    if (!chosen.empty() && chosen != client::name_of(node)) return std::nullopt;
    Step step{claim, nullptr};
    for (const auto& [name, volume] : stores_.volumes.objects()) {
      if (taken.contains(name) || !suits(*volume, *claim) || !is_reached_from(*volume, node)) continue;
      if (step.volume == nullptr || size_of_volume(*volume) < size_of_volume(*step.volume)) step.volume = volume;
    }
    const ObjectPointer storage = stores_.classes.find(text_at(*claim, {"spec", "storageClassName"}));
    const std::string provisioner = storage == nullptr ? "" : text_at(*storage, {"provisioner"});
    if (step.volume == nullptr && (provisioner.empty() || provisioner == "kubernetes.io/no-provisioner")) return std::nullopt;
    if (step.volume != nullptr) taken.insert(client::name_of(*step.volume));
    steps.push_back(std::move(step));
  }
  return steps;
}

std::optional<Refusal> VolumeBinding::check(const Json& node) const {
  for (const ObjectPointer& claim : bound_) {
    const ObjectPointer volume = stores_.volumes.find(text_at(*claim, {"spec", "volumeName"}));
    if (volume == nullptr) return refuse_for_volumes("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)");
    if (!is_reached_from(*volume, node)) return refuse_for_volumes("node(s) had volume node affinity conflict");
  }
  if (!find_steps(node)) return refuse_for_volumes("node(s) didn't find available persistent volumes to bind");
  return std::nullopt;
}

}  // namespace skidpad::fakes::kube_scheduler
