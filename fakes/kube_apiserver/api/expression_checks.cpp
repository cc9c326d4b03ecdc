#include "fakes/kube_apiserver/api/expression_checks.hpp"

#include "fakes/kube_apiserver/cel/rule_types.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

Json described_object(const char* title, Json properties) {
  return {{"type", "object"}, {"title", title}, {"properties", std::move(properties)}};
}

/// What the real compiler knows of `request` and `namespaceObject`.
Json known_variables() {
  const Json text = {{"type", "string"}};
  const Json number = {{"type", "integer"}};
  const Json time = {{"type", "string"}, {"format", "date-time"}};
  const Json texts = {{"type", "array"}, {"items", text}};
  const Json labels = {{"type", "object"}, {"additionalProperties", text}};
  const Json lists = {{"type", "object"}, {"additionalProperties", texts}};
  const Json kind = described_object("kubernetes.GroupVersionKind", {{"group", text}, {"version", text}, {"kind", text}});
  const Json resource = described_object("kubernetes.GroupVersionResource", {{"group", text}, {"version", text}, {"resource", text}});
  const Json user = described_object("kubernetes.UserInfo", {{"username", text}, {"uid", text}, {"groups", texts}, {"extra", lists}});
  const Json request = described_object("kubernetes.AdmissionRequest", {{"kind", kind},
                                                                        {"resource", resource},
                                                                        {"subResource", text},
                                                                        {"requestKind", kind},
                                                                        {"requestResource", resource},
                                                                        {"requestSubResource", text},
                                                                        {"name", text},
                                                                        {"namespace", text},
                                                                        {"operation", text},
                                                                        {"userInfo", user},
                                                                        {"dryRun", {{"type", "boolean"}}},
                                                                        {"options", anything_schema}});
  const Json condition =
      described_object("kubernetes.NamespaceCondition",
                       {{"status", text}, {"type", text}, {"lastTransitionTime", time}, {"message", text}, {"reason", text}});
  const Json metadata = described_object("kubernetes.NamespaceMetadata", {{"name", text},
                                                                          {"generateName", text},
                                                                          {"namespace", text},
                                                                          {"labels", labels},
                                                                          {"annotations", labels},
                                                                          {"UID", text},
                                                                          {"creationTimestamp", time},
                                                                          {"deletionGracePeriodSeconds", number},
                                                                          {"deletionTimestamp", time},
                                                                          {"generation", number},
                                                                          {"resourceVersion", text},
                                                                          {"finalizers", texts}});
  const Json space = described_object(
      "kubernetes.Namespace", {{"metadata", metadata},
                               {"spec", described_object("kubernetes.NamespaceSpec", {{"finalizers", texts}})},
                               {"status", described_object("kubernetes.NamespaceStatus",
                                                           {{"conditions", {{"type", "array"}, {"items", condition}}}, {"phase", text}})}});
  return {{"object", anything_schema},
          {"oldObject", anything_schema},
          {"request", request},
          {"namespaceObject", space},
          {"authorizer", {{"type", "object"}, {"title", "kubernetes.authorization.Authorizer"}}}};
}

/// What is wrong with a text; "" if nothing is.
std::string compilation_problem(const std::string& text, const Json& variables, std::optional<std::string>* title, Json* schema) {
  std::vector<std::string> names;
  for (const auto& [name, known] : variables.items()) names.push_back(name);
  try {
    const client::cel::CelProgram program = client::cel::CelProgram::compile(text, names);
    const RuleTypes types(text, program.root(), variables);
    if (!types.complaints().empty()) return "compilation failed: " + types.complaints();
    if (title != nullptr && !types.result_title().empty()) *title = types.result_title();
    if (schema != nullptr) *schema = types.result_schema();
  } catch (const client::cel::CelError& error) {
    return "compilation failed: " + error.message;
  }
  return "";
}

}  // namespace

ExpressionChecks::ExpressionChecks(bool with_parameters) {
  static const Json known = known_variables();
  variables_ = known;
  if (with_parameters) variables_["params"] = anything_schema;
}

void ExpressionChecks::check(const std::string& text, Use use, const std::string& path, FieldErrors& errors) const {
  Json variables = variables_;
  if (use == Use::message) variables.erase("authorizer");
  std::optional<std::string> title;
  std::string problem = compilation_problem(text, variables, &title, nullptr);
  if (problem.empty() && title) {
    const bool fits = use == Use::condition ? *title == "bool" : *title == "string" || (use == Use::annotation && *title == "null_type");
    const char* const wanted = use == Use::condition ? "bool" : use == Use::message ? "string" : "one of [string null_type]";
    if (!fits) problem = std::string("must evaluate to ") + wanted + " but got " + *title;
  }
  if (!problem.empty()) errors.push_back(invalid_text(path, text, problem));
}

void ExpressionChecks::add_variable(const std::string& name, const std::string& text, const std::string& path, FieldErrors& errors) {
  if (!variables_.contains("variables")) variables_["variables"] = described_object("kubernetes.variables", Json::object());
  Json schema;
  const std::string problem = compilation_problem(text, variables_, nullptr, &schema);
  if (!problem.empty()) return errors.push_back(invalid_text(path, text, problem));
  variables_["variables"]["properties"][name] = std::move(schema);
}

}  // namespace skidpad::fakes::kube_apiserver
