// The steps that other controllers carry out, and those that concern nodes.
#include <algorithm>

#include "controllers/catalog/decision.hpp"
#include "controllers/catalog/rollout/step.hpp"
#include "harness/catalog/blueprint_objects.hpp"
#include "harness/catalog/next_blueprint.hpp"
#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::catalog {
namespace {

using runtime::text_at;
using templates::Plane;

/// The plane mover and the version operator have deadlines of their own, for each machine.
constexpr Duration delegated_patience = std::chrono::hours(1);

/// The fields of a ClusterTopology that a template may change, without defaults that depend on the type.
Json with_counts(const Json& spec, const ObservedCluster& cluster) {
  Json planes = {{"type", text_at(spec, {"type"})},
                 {"etcd", cluster.nodes_of(Plane::etcd).size()},
                 {"controlPlane", cluster.nodes_of(Plane::orchestration).size()}};
  if (spec.contains("etcdScalePolicy")) planes["etcdScalePolicy"] = spec.at("etcdScalePolicy");
  return planes;
}

/// Fields that the template does not set keep their values.
Json topology_for(const RolloutInput& in, Json spec) {
  const templates::Blueprint& goal = in.goal.blueprint;
  const std::size_t etcd = goal.scale_of("etcd", static_cast<std::size_t>(runtime::integer_at(spec, {"etcd"})));
  const std::size_t control_plane = goal.scale_of("kube-apiserver", static_cast<std::size_t>(runtime::integer_at(spec, {"controlPlane"})));
  if (in.other.blueprint.separates_planes || (text_at(spec, {"type"}) == "standalone" && etcd + control_plane > 2)) {
    spec["type"] = "overlapping-planes";
  }
  if (goal.separates_planes) spec["type"] = "separated-planes";
  spec["etcd"] = etcd;
  spec["controlPlane"] = control_plane;
  spec.erase("etcdScalePolicy");
  return spec;
}

/// A cluster that was made on one host has all scales cut to 1. Ignore them, or they would undo the administrator's move to more hosts.
std::size_t placed_scale(const templates::Blueprint& goal, const std::string& component) {
  constexpr std::size_t everywhere = templates::component_scale_max;
  return goal.has_one_host ? everywhere : goal.scale_of(component, everywhere);
}

/// Places the component on the first control-plane nodes. Instances are added before any is removed, and one at a time.
Outcome place_component(const RolloutInput& in, const Part& part) {
  const std::vector<std::string> nodes = in.cluster.nodes_of(Plane::orchestration);
  const std::size_t scale = std::min(placed_scale(in.goal.blueprint, part.name), nodes.size());
  const std::vector<PartInstance> instances = observation_of(part, in.cluster).instances;
  const auto model = std::ranges::find(instances, true, &PartInstance::is_ready);
  for (std::size_t at = 0; at < nodes.size(); ++at) {
    const auto instance = std::ranges::find(instances, nodes[at], &PartInstance::node);
    const bool is_there = instance != instances.end(), is_wanted = at < scale;
    if (is_wanted ? is_there && (instance->is_ready || instances.size() <= scale) : !is_there) continue;
    Outcome outcome{.waits_for = part.service + (is_wanted ? " starts on " : " leaves ") + nodes[at],
                    .is_held = !client::is_node_ready(in.cluster.find("Node", nodes[at]))};
    if (is_there != is_wanted && model != instances.end()) {
      outcome.placements.push_back({nodes[at], part.name, is_wanted ? model->node : ""});
    }
    return outcome;
  }
  return {};
}

Outcome label_nodes(const RolloutInput& in) {
  for (const client::ObjectPointer& node : in.cluster.all("Node")) {
    Json labelled = *node;
    Json& labels = labelled["metadata"]["labels"];
    for (const auto& [plane, before] : in.other.blueprint.host_labels) {
      for (const auto& [name, value] : before) {
        if (name.find("kubernetes.io/") == std::string::npos && labels.contains(name)) labels.erase(name);
      }
    }
    for (const auto& [plane, wanted] : in.goal.blueprint.host_labels) {
      if (labels.contains(role_label_of(plane))) labels.update(Json(wanted));
    }
    if (labelled != *node) {
      return {.waits_for = client::name_of(*node) + " gets the labels of its planes",
              .objects = {{ObjectWrite::Verb::update, "Node", std::move(labelled)}}};
    }
  }
  return {};
}

Outcome give_order(Json cluster_version, const TemplateOrder& order) {
  cluster_version["metadata"]["annotations"][template_order_annotation] = to_annotation(order);
  return {.waits_for = "the version operator gets its order",
          .objects = {{ObjectWrite::Verb::update, "ClusterVersion", std::move(cluster_version)}}};
}

/// The order includes the gates of both releases, since the version operator may roll back by itself.
Outcome order_release(const RolloutInput& in, Json cluster_version) {
  TemplateOrder order{.version = in.goal.blueprint.version, .scales = template_order_of(cluster_version).scales};
  const Layout& paced = in.direction == Direction::back ? in.other : in.goal;
  for (const Layout* layout : {&in.other, &in.goal}) {
    std::vector<ComponentGate>& gates = order.gates[layout->blueprint.release] = {};
    for (const char* name : released_parts) std::ranges::move(layout->part(name).gates, std::back_inserter(gates));
    for (ComponentGate& gate : gates) gate.interval = paced.part(gate.component).gates.front().interval;
  }
  cluster_version["spec"]["desired"] = in.goal.blueprint.release;
  return give_order(std::move(cluster_version), order);
}

}  // namespace

Outcome move_planes(const RolloutInput& in, RolloutProgress& progress) {
  Json topology = in.cluster.find("ClusterTopology", "cluster");
  if (in.direction == Direction::forward && !has_same_planes(in.goal.blueprint, in.other.blueprint)) {
    if (topology.is_null()) {
      return {.waits_for = "the planes", .failure = "it changes planes or their scale, and the cluster has no plane mover"};
    }
    if (progress.topology.is_null()) progress.topology = with_counts(topology.at("spec"), in.cluster);
  }
  if (topology.is_null()) return {};
  if (!progress.topology.is_null()) {
    Json spec = topology.at("spec");
    spec.erase("etcdScalePolicy");
    spec.update(in.direction == Direction::forward ? topology_for(in, progress.topology) : progress.topology);
    if (std::exchange(topology["spec"], spec) != spec) {
      return {.waits_for = "the plane mover gets its order",
              .objects = {{ObjectWrite::Verb::update, "ClusterTopology", std::move(topology)}}};
    }
  }
  const std::string refusal = client::topology_refusal(topology), step = text_at(topology, {"status", "message"});
  if (client::is_topology_settled(topology) || (progress.topology.is_null() && runtime::find(topology, {"status", "step"}).is_null())) {
    return {};
  }
  if (!refusal.empty()) {
    return {.waits_for = "the planes: " + refusal, .failure = "the plane mover refuses: " + refusal, .may_be_left = true};
  }
  return {.waits_for = "the planes move" + (step.empty() ? "" : ": " + step), .is_held = true, .patience = delegated_patience};
}

Outcome place_components(const RolloutInput& in) {
  const Json& cluster_version = in.cluster.find("ClusterVersion", cluster_version_name);
  TemplateOrder order = template_order_of(cluster_version);
  for (const char* name : placed_parts) order.scales[name] = placed_scale(in.goal.blueprint, name);
  if (order.scales != template_order_of(cluster_version).scales) return give_order(cluster_version, order);
  for (const char* name : placed_parts) {
    if (Outcome placed = place_component(in, in.goal.part(name)); placed.is_open()) return placed;
  }
  return label_nodes(in);
}

Outcome take_release(const RolloutInput& in, RolloutProgress& progress) {
  const Json& object = in.cluster.find("ClusterVersion", cluster_version_name);
  const ClusterView cluster = cluster_view_of(object);
  const std::string& release = in.goal.blueprint.release;
  const bool has_arrived = cluster.is_settled && cluster.version == release;
  for (const char* name : released_parts) {
    if (has_arrived) break;
    progress.touched.insert(name);
    if (Outcome checks = put_checks_on_trial(in, in.goal.part(name)); checks.is_open()) return checks;
  }
  if (template_order_of(object).version != in.goal.blueprint.version) return order_release(in, object);
  if (has_arrived) return {};
  const bool has_failed = runtime::bool_at(object, {"status", "upgrade", "back"}) || (cluster.is_settled && cluster.failed == release);
  if (has_failed && in.direction == Direction::forward) {
    return {.waits_for = release, .failure = cluster.failure.empty() ? release + " was rolled back" : cluster.failure};
  }
  const bool is_stuck =
      !cluster.failure.empty() && (cluster.is_settled || client::message_code::needs_administrator().is_in(cluster.failure));
  std::string state =
      is_stuck ? cluster.failure : cluster.progress + ", " + text_at(client::condition_of(object, "Progressing"), {"message"});
  if (cluster.desired != release) state = "the ClusterVersion was told to go to " + cluster.desired;
  return {.waits_for = "Kubernetes " + release + ": " + state, .is_held = true, .patience = is_stuck ? Duration() : delegated_patience};
}

}  // namespace skidpad::controllers::catalog
