#include "controllers/version_operator/template_gate.hpp"

#include <utility>

#include "controllers/common/health/health_check.hpp"

namespace skidpad::controllers::version_operator {

Task<Result<void>> TemplateGate::look(Json cluster_version, Nodes nodes, Observation& seen) {
  order_ = template_order_of(cluster_version);
  for (const auto& [component, scale] : scales_) {
    if (scale > 0) order_.scales.emplace(component, scale);
  }
  nodes_.clear();
  for (const client::ObjectPointer& node : nodes) nodes_[client::name_of(*node)] = node;
  for (Component& component : seen.components) {
    if (component.kind == "StaticPod" && order_.scales.contains(component.name)) {
      component.wanted = std::min(component.wanted, order_.scales.at(component.name));
    }
  }
  if (!seen.status.upgrade || order_.gates.empty()) {
    healthy_since_.clear();
    co_return runtime::success();
  }
  client::ListOptions of_components;
  of_components.namespace_name = "kube-system";
  const auto listed = co_await client_.list(health::health_checks, std::move(of_components));
  if (!listed && listed.error().code != runtime::ErrorCode::not_found) co_return listed.error();
  std::map<std::string, Json> checks;
  for (const client::ObjectPointer& check : listed ? listed.value().items : Nodes()) checks[client::name_of(*check)] = *check;
  seen.closed_gate = why_closed(seen, std::move(checks));
  Duration patience{};
  for (const auto& [release, gates] : order_.gates) {
    for (const ComponentGate& gate : gates) patience = std::max(patience, gate.patience);
  }
  seen.unchanged_for -= std::min(seen.unchanged_for, patience);
  co_return runtime::success();
}

std::string TemplateGate::why_closed(const Observation& seen, std::map<std::string, Json> checks) {
  const Upgrade& upgrade = *seen.status.upgrade;
  const runtime::Instant now = client_.runtime().now();
  const auto before = std::exchange(healthy_since_, {});
  std::string unhealthy, resting;
  for (const Component& component : seen.components) {
    for (const Instance& instance : component.instances) {
      const ComponentGate* const gate = find_gate(upgrade.goal(), component.name, instance.node);
      if (gate == nullptr || instance.version != upgrade.goal() || instance.lost || instance.begun) continue;
      const std::string why =
          gate->check.empty() ? "" : why_not_healthy(checks[gate->check], instance.name, component.kind == "Node" ? "" : instance.uid);
      if (!why.empty() && unhealthy.empty()) unhealthy = "waits for " + instance.name + ", which " + why;
      if (!why.empty() || !instance.serves) continue;
      const runtime::Instant since = healthy_since_[instance.uid] = before.contains(instance.uid) ? before.at(instance.uid) : now;
      if (now - since < gate->interval) {
        resting = "waits " + runtime::format_go_duration(gate->interval) + " after a batch of " + component.name;
      }
    }
  }
  return unhealthy.empty() ? resting : unhealthy;
}

const ComponentGate* TemplateGate::find_gate(const Version& release, const std::string& component, const std::string& node) const {
  const auto gates = order_.gates.find(release.text());
  if (gates == order_.gates.end()) return nullptr;
  const auto host = nodes_.find(node);
  for (const ComponentGate& gate : gates->second) {
    if (gate.component == component && (host == nodes_.end() || selects_labels(gate.nodes, *host->second))) return &gate;
  }
  return nullptr;
}

std::optional<std::vector<std::string>> TemplateGate::flags_for(const Step& step) const {
  const auto release = version_of_image(step.image);
  const ComponentGate* const gate = release ? find_gate(*release, step.component, step.instance.node) : nullptr;
  return gate == nullptr ? std::nullopt : std::optional(gate->flags);
}

}  // namespace skidpad::controllers::version_operator
