#include "controllers/common/node_tracker.hpp"

namespace skidpad::controllers {

using runtime::text_at;

namespace {

bool is_plane_role(std::string_view key) {
  return key == "node-role.kubernetes.io/control-plane" || key == "node-role.kubernetes.io/etcd" || key == "node-role.kubernetes.io/master";
}

bool belongs_to_a_plane(const Json& node) {
  for (const auto& [key, value] : client::labels_of(node).items()) {
    if (is_plane_role(key)) return true;
  }
  for (const Json& taint : runtime::list_at(node, {"spec", "taints"})) {
    if (is_plane_role(text_at(taint, {"key"}))) return true;
  }
  return false;
}

ObservedNode observation_of(const Json& node) {
  ObservedNode observation;
  observation.name = client::name_of(node);
  observation.uid = client::uid_of(node);
  observation.ready_status = client::condition_status(node, "Ready");
  observation.ready = observation.ready_status == "True";
  observation.transition = text_at(client::condition_of(node, "Ready"), {"lastTransitionTime"});
  observation.control_plane = belongs_to_a_plane(node);
  const Json& annotations = client::annotations_of(node);
  observation.skip = annotations.contains(annotations::skip_remediation);
  observation.paused = annotations.contains(annotations::paused);
  observation.remediate = annotations.contains(annotations::remediate);
  observation.zone = text_at(client::labels_of(node), {"topology.kubernetes.io/zone"});
  observation.created = client::created_at(node).value_or(WallTime{});
  return observation;
}

bool same_to_a_decision(const ObservedNode& a, const ObservedNode& b) {
  return a.uid == b.uid && a.ready_status == b.ready_status && a.transition == b.transition && a.control_plane == b.control_plane &&
         a.skip == b.skip && a.paused == b.paused && a.remediate == b.remediate && a.zone == b.zone;
}

/// What a kubelet says of its own machine; everything else was given to the node and goes on to its replacement.
bool is_kubelets_own(std::string_view label) {
  return label == "kubernetes.io/hostname" || label == "kubernetes.io/os" || label == "kubernetes.io/arch" ||
         label.starts_with("beta.kubernetes.io/") || label == "node.kubernetes.io/instance-type";
}

}  // namespace

std::map<std::string, std::string> labels_to_hand_on(const Json& node) {
  std::map<std::string, std::string> labels;
  for (const auto& [key, value] : client::labels_of(node).items()) {
    if (!is_kubelets_own(key) && value.is_string()) labels[key] = value.get<std::string>();
  }
  return labels;
}

bool NodeTracker::saw(const Json& node, Seen seen, Instant now, WallTime wall_now) {
  ObservedNode observation = observation_of(node);
  const auto known = nodes_.find(observation.name);
  const ObservedNode* before = known != nodes_.end() && known->second.uid == observation.uid ? &known->second : nullptr;
  observation.not_ready_since = now;
  if (observation.ready_status == "Unknown") observation.fell_silent = observation.transition;
  if (!observation.ready && before != nullptr && !before->ready) {
    // A later transition to the same status means that it was Ready in between and we missed it.
    const bool was_ready_between = before->ready_status == observation.ready_status && before->transition != observation.transition;
    if (!was_ready_between) observation.not_ready_since = before->not_ready_since;
    if (!was_ready_between) observation.fell_silent = before->fell_silent;
  } else if (!observation.ready && before == nullptr && seen == Seen::in_first_list) {
    WallTime since{};
    if (runtime::parse_rfc3339(observation.transition, since) && since < wall_now) observation.not_ready_since = now - (wall_now - since);
  }
  const bool changed = before == nullptr || !same_to_a_decision(*before, observation);
  nodes_[observation.name] = std::move(observation);
  return changed;
}

std::optional<ObservedNode> NodeTracker::gone(const std::string& name) {
  const auto known = nodes_.find(name);
  if (known == nodes_.end()) return std::nullopt;
  ObservedNode last = std::move(known->second);
  nodes_.erase(known);
  return last;
}

const ObservedNode* NodeTracker::find(const std::string& name) const {
  const auto known = nodes_.find(name);
  return known == nodes_.end() ? nullptr : &known->second;
}

}  // namespace skidpad::controllers
