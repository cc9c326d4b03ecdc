#include "controllers/catalog/rollout/layout.hpp"

#include <algorithm>

#include "controllers/common/health/health_check.hpp"
#include "harness/catalog/blueprint_objects.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::controllers::catalog {
namespace {

Batches batches_of(const templates::UpgradeStrategy& strategy) {
  Batches batches;
  if (strategy.batch_size > 0) batches.size = static_cast<std::size_t>(*strategy.batch_size);
  if (strategy.interval_millis) {
    batches.interval = std::chrono::milliseconds(std::clamp<std::int64_t>(*strategy.interval_millis, 0, INT32_MAX));
  }
  batches.starts_first = strategy.start_first;
  return batches;
}

/// @param service  null if the template has none for these nodes
void add_service(Part& part, const templates::PlannedService* service, Json nodes) {
  ComponentGate& gate = part.gates.emplace_back(ComponentGate{.component = part.name, .nodes = std::move(nodes)});
  if (service == nullptr) return;
  if (part.gates.size() == 1) {
    part.service = service->name;
    part.batches = batches_of(service->upgrade_strategy);
  }
  gate.flags = service->flags;
  gate.patience = gate.interval = part.batches.interval;
  for (const Json& object : objects_of(*service)) {
    if (std::ranges::count(part.objects, object) == 0) part.objects.push_back(object);
    if (runtime::text_at(object, {"kind"}) != health::health_checks.kind) continue;
    gate.check = client::name_of(object);
    if (const auto spec = health::spec_from_json(object.at("spec"))) gate.patience += spec.value().initializing_timeout;
  }
}

Json nodes_by_worker_label(const char* test) {
  const Json expression = {{"key", role_label_of(templates::Plane::compute)}, {"operator", test}};
  return {{"matchExpressions", Json::array({expression})}};
}

Part component_part(const templates::Blueprint& blueprint, const std::string& component) {
  Part part{.name = component, .service = component, .is_component = true};
  add_service(part, blueprint.find(component), component == "kubelet" ? nodes_by_worker_label("Exists") : Json::object());
  if (component == "kubelet") add_service(part, blueprint.find(component, false), nodes_by_worker_label("DoesNotExist"));
  return part;
}

}  // namespace

const Json& Part::object(std::string_view kind) const {
  static const Json none;
  const auto found = std::ranges::find_if(objects, [kind](const Json& each) { return runtime::text_at(each, {"kind"}) == kind; });
  return found == objects.end() ? none : *found;
}

const Json& Part::workload() const { return object(object("Deployment").is_null() ? "DaemonSet" : "Deployment"); }

const ComponentGate& Part::gate_on(const Json& node) const {
  return selects_labels(gates.front().nodes, node) ? gates.front() : gates.back();
}

Part Layout::part(const std::string& name) const {
  const auto found = std::ranges::find(parts, name, &Part::name);
  return found != parts.end() ? *found : Part{.name = name, .service = name, .gates = {ComponentGate()}};
}

Layout layout_of(templates::Blueprint blueprint) {
  Layout layout;
  for (const char* component : released_parts) layout.parts.push_back(component_part(blueprint, component));
  layout.parts.push_back(component_part(blueprint, "etcd"));
  for (const templates::PlannedService& service : blueprint.services) {
    if (service.component.empty()) {
      add_service(layout.parts.emplace_back(Part{.name = templates::object_name(service)}), &service, Json::object());
    }
  }
  layout.blueprint = std::move(blueprint);
  return layout;
}

std::vector<std::string> not_taken_of(const Layout& layout, const templates::Answers& answers, const std::string& release) {
  const templates::Blueprint& blueprint = layout.blueprint;
  std::vector<templates::Untested> all = blueprint.untested;
  for (const Part& part : layout.parts) {
    if (part.batches.starts_first && part.object("Deployment").is_null()) {
      all.push_back({part.service, "upgrade_strategy.start_first", "a node runs only one at a time"});
    }
    if (part.batches.size > 1 && part.goes_one_by_one()) {
      all.push_back({part.service, "upgrade_strategy.batch_size", "its instances change one at a time"});
    }
  }
  for (const auto& [variable, answer] : answers) {
    const auto used = blueprint.answers.find(variable);
    if (used == blueprint.answers.end()) {
      all.push_back({"", "spec.answers." + variable, "this version does not ask for it"});
    } else if (used->second != answer && used->second != templates::withheld_answer) {
      all.push_back({"", "spec.answers." + variable, "a new answer counts from the next upgrade on"});
    }
  }
  if (!release.empty() && release != blueprint.release) all.push_back({"", "release", "the ClusterVersion was told to go to " + release});
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> fields;
  for (const templates::Untested& each : all) fields[{each.service, each.reason}].push_back(each.field);
  std::vector<std::string> lines;
  for (const auto& [key, names] : fields) {
    lines.push_back(key.first + (key.first.empty() ? "" : ": ") + runtime::joined(names, ", ") + " (" + key.second + ")");
  }
  return lines;
}

}  // namespace skidpad::controllers::catalog
