#include "controllers/health_checker/scaling/scale_policy.hpp"

namespace skidpad::controllers::scaling {

using runtime::integer_at;
using runtime::text_at;

namespace {

Json count_schema(const char* description) {
  return {{"type", "integer"}, {"minimum", 1}, {"maximum", scale_limit}, {"description", description}};
}
Json column(const char* name, const char* type, const char* path) { return {{"name", name}, {"type", type}, {"jsonPath", path}}; }

Json spec_schema() {
  const Json target = {{"type", "object"},
                       {"description", "The workload, in the policy's namespace."},
                       {"required", {"kind", "name"}},
                       {"properties",
                        {{"kind", {{"type", "string"}, {"enum", {"Deployment", "StatefulSet"}}}},
                         {"name", {{"type", "string"}, {"maxLength", 253}, {"pattern", "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"}}}}}};
  Json increment = count_schema("Pods added at once, whenever all pods are healthy.");
  increment["default"] = 1;
  const Json order = {{"rule", "self.max >= self.min"}, {"message", "max must be at least min"}};
  return {{"type", "object"},
          {"required", {"target", "min", "max"}},
          {"properties",
           {{"target", target},
            {"min", count_schema("Pods to start with, whatever their health.")},
            {"max", count_schema("Pods to grow to, as far as hosts are eligible.")},
            {"increment", increment}}},
          {"x-kubernetes-validations", Json::array({order})}};
}

}  // namespace

ScaleRule rule_of(const Json& policy) {
  return {integer_at(policy, {"spec", "min"}), integer_at(policy, {"spec", "max"}), integer_at(policy, {"spec", "increment"}, 1)};
}

const client::ResourceType& target_type_of(const Json& policy) {
  return text_at(policy, {"spec", "target", "kind"}) == "StatefulSet" ? client::types::stateful_sets : client::types::deployments;
}

std::string target_title_of(const Json& policy) { return target_type_of(policy).kind + "/" + text_at(policy, {"spec", "target", "name"}); }

std::optional<Attempt> attempt_of(const Json& policy) {
  const Json& json = runtime::find(policy, {"status", "attempt"});
  if (!json.is_object() || text_at(policy, {"status", "target"}) != target_title_of(policy)) return std::nullopt;
  return Attempt{integer_at(json, {"from"}), integer_at(json, {"to"}), text_at(json, {"placement"}), runtime::bool_at(json, {"locked"})};
}

Json to_json(const Attempt& attempt) {
  return {{"from", attempt.from}, {"to", attempt.to}, {"placement", attempt.placement}, {"locked", attempt.locked}};
}

Json scale_policy_definition() {
  const client::ResourceType& type = scale_policies;
  Json schema = {{"type", "object"}, {"required", Json::array({"spec"})}};
  // With the default, a policy that nobody has looked at yet does not count as ready.
  const Json status = {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}, {"default", {{"observedGeneration", 0}}}};
  schema["properties"] = {{"spec", spec_schema()}, {"status", status}};
  const Json columns = Json::array({column("Target", "string", ".status.target"), column("Min", "integer", ".spec.min"),
                                    column("Max", "integer", ".spec.max"), column("Increment", "integer", ".spec.increment"),
                                    column("Replicas", "integer", ".status.replicas"), column("Healthy", "integer", ".status.healthy"),
                                    column("State", "string", ".status.state"), column("Age", "date", ".metadata.creationTimestamp")});
  const Json version = {{"name", type.version},
                        {"served", true},
                        {"storage", true},
                        {"subresources", {{"status", Json::object()}}},
                        {"additionalPrinterColumns", columns},
                        {"schema", {{"openAPIV3Schema", schema}}}};
  return {{"apiVersion", "apiextensions.k8s.io/v1"},
          {"kind", "CustomResourceDefinition"},
          {"metadata", {{"name", type.plural + "." + type.group}}},
          {"spec",
           {{"group", type.group},
            {"scope", "Namespaced"},
            {"names", {{"kind", type.kind}, {"listKind", type.kind + "List"}, {"plural", type.plural}, {"singular", "scalepolicy"}}},
            {"versions", Json::array({version})}}}};
}

}  // namespace skidpad::controllers::scaling
