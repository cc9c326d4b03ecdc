#include "fakes/kube_apiserver/api/expression_checks.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

std::string trimmed_expression(const std::string& text) {
  const std::size_t start = text.find_first_not_of(" \t\r\n");
  return start == std::string::npos ? "" : text.substr(start, text.find_last_not_of(" \t\r\n") - start + 1);
}

bool is_expression_name(const std::string& text) {
  static const std::set<std::string> reserved = {"in",       "as",  "break",  "const", "continue", "else",    "for",
                                                 "function", "if",  "import", "let",   "loop",     "package", "namespace",
                                                 "return",   "var", "void",   "while", "true",     "false",   "null"};
  const auto is_letter = [](char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  return is_letter(text[0]) &&
         std::all_of(text.begin(), text.end(), [&](char c) { return is_letter(c) || std::isdigit(static_cast<unsigned char>(c)) != 0; }) &&
         !reserved.contains(text);
}

/// Joins all problems of a text into one error.
void append_joined(const std::vector<std::string>& problems, const std::string& value, const std::string& start, const std::string& path,
                   FieldErrors& errors) {
  if (!problems.empty()) errors.push_back(invalid_text(path, value, start + runtime::joined(problems, ",")));
}

/// "pods", "pods/status", "pods/*", "*/scale", "*" and "*/*": no entry may be covered by another.
void check_asked_resources(const Json& resources, const std::string& path, FieldErrors& errors) {
  std::set<std::string> whole;   // resources listed with all their subresources
  std::set<std::string> common;  // subresources of all resources
  bool plain = false;
  const auto contains = [&](const char* text) { return std::find(resources.begin(), resources.end(), text) != resources.end(); };
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const std::string text = resources[i].get<std::string>();
    const std::size_t slash = text.find('/');
    if (text.empty()) errors.push_back(required_value(at_index(path, i)));
    if (slash == std::string::npos && !text.empty()) plain = text != "*";
    if (slash == std::string::npos) continue;
    const std::string resource = text.substr(0, slash);
    const std::string below = text.substr(slash + 1);
    if (whole.contains(resource)) {
      errors.push_back(invalid_text(at_index(path, i), text, "if '" + resource + "/*' is present, must not specify " + text));
    }
    if (common.contains(below)) {
      errors.push_back(invalid_text(at_index(path, i), text, "if '*/" + below + "' is present, must not specify " + text));
    }
    if (below == "*") whole.insert(resource);
    if (resource == "*") common.insert(below);
  }
  if (resources.size() > 1 && contains("*/*")) {
    errors.push_back(invalid_value(path, shown_list(resources), "if '*/*' is present, must not specify other resources"));
  }
  if (plain && contains("*")) {
    errors.push_back(
        invalid_value(path, shown_list(resources), "if '*' is present, must not specify other resources without subresources"));
  }
}

/// Which requests a webhook or a policy is asked about.
void check_request_rule(const Json& rule, const std::string& path, FieldErrors& errors) {
  static const std::vector<std::string> known = {"*", "CONNECT", "CREATE", "DELETE", "UPDATE"};
  static constexpr std::pair<const char*, const char*> lists[] = {
      {"operations", "operations"}, {"apiGroups", "API groups"}, {"apiVersions", "API versions"}, {"resources", ""}};
  for (const auto& [key, title] : lists) {
    const std::string at = path + "." + key;
    const std::string_view list = key;
    const Json& values = list_at(rule, {key});
    if (values.empty()) errors.push_back(required_value(at));
    if (list == "resources") {
      check_asked_resources(values, at, errors);
      continue;
    }
    check_lone_star(values, at, title, errors);
    for (std::size_t k = 0; k < values.size(); ++k) {
      const std::string value = values[k].get<std::string>();
      if (list == "operations" && std::find(known.begin(), known.end(), value) == known.end()) {
        errors.push_back(unsupported_value(at_index(at, k), in_quotes(value), known));
      }
      if (list == "apiVersions" && value.empty()) errors.push_back(required_value(at_index(at, k)));
    }
  }
  check_one_of(rule, "scope", path, {"*", "Cluster", "Namespaced"}, errors);
}

/// Which requests a policy or its binding is about.
void check_match_resources(const Json& match, const std::string& path, FieldErrors& errors) {
  if (!match.is_object()) return;
  check_one_of(match, "matchPolicy", path, {"Equivalent", "Exact"}, errors);
  for (const char* key : {"namespaceSelector", "objectSelector"}) check_selector(find(match, {key}), path + "." + key, errors);
  for (const char* key : {"resourceRules", "excludeResourceRules"}) {
    const Json& rules = list_at(match, {key});
    for (std::size_t i = 0; i < rules.size(); ++i) {
      const std::string at = at_index(path + "." + key, i);
      std::set<std::string> seen;
      const Json& names = list_at(rules[i], {"resourceNames"});
      for (std::size_t k = 0; k < names.size(); ++k) {
        const std::string name = names[k].get<std::string>();
        append_problems(path_segment_problems(name), name, at_index(at + ".resourceNames", k), errors);
        if (!seen.insert(name).second) errors.push_back(duplicate_value(at_index(at + ".resourceNames", k), in_quotes(name)));
      }
      check_request_rule(rules[i], at, errors);
    }
  }
}

void check_match_conditions(const Json& conditions, bool with_parameters, const std::string& path, FieldErrors& errors) {
  const ExpressionChecks expressions(with_parameters);
  if (conditions.size() > 64) errors.push_back(too_many(path, conditions.size(), 64));
  std::set<std::string> names;
  std::size_t position = 0;
  for (const Json& condition : conditions) {
    const std::string at = at_index(path, position++);
    const std::string text = trimmed_expression(text_at(condition, {"expression"}));
    const std::string name = text_at(condition, {"name"});
    if (text.empty()) {
      errors.push_back(required_value(at + ".expression"));
    } else {
      expressions.check(text, ExpressionChecks::Use::condition, at + ".expression", errors);
    }
    if (name.empty()) {
      errors.push_back(required_value(at + ".name"));
    } else {
      append_problems(qualified_name_problems(name), name, at + ".name", errors);
      if (!names.insert(name).second) errors.push_back(duplicate_value(at + ".name", in_quotes(name)));
    }
  }
}

void check_review_versions(const Json& versions, const std::string& path, FieldErrors& errors) {
  if (versions.empty()) return errors.push_back(required_value(path, "must specify one of v1, v1beta1"));
  std::set<std::string> seen;
  for (std::size_t i = 0; i < versions.size(); ++i) {
    const std::string version = versions[i].get<std::string>();
    if (seen.insert(version).second) {
      append_problems(dns1035_label_problems(version), version, at_index(path, i), errors);
    } else {
      errors.push_back(invalid_text(at_index(path, i), version, "duplicate version"));
    }
  }
  if (!seen.contains("v1") && !seen.contains("v1beta1")) {
    errors.push_back(invalid_value(path, shown_list(versions), "must include at least one of v1, v1beta1"));
  }
}

void check_webhooks(const Json& object, FieldErrors& errors) {
  std::vector<std::string> names;
  std::size_t position = 0;
  for (const Json& hook : list_at(object, {"webhooks"})) {
    const std::string path = at_index("webhooks", position++);
    const std::string name = text_at(hook, {"name"});
    if (name.empty()) {
      errors.push_back(required_value(path + ".name"));
    } else {
      const auto problems = dns1123_subdomain_problems(name);
      append_problems(problems, name, path + ".name", errors);
      if (problems.empty() && std::count(name.begin(), name.end(), '.') < 2) {
        errors.push_back(invalid_text(path + ".name", name, "should be a domain with at least three segments separated by dots"));
      }
    }
    std::size_t rule_position = 0;
    for (const Json& rule : list_at(hook, {"rules"})) check_request_rule(rule, at_index(path + ".rules", rule_position++), errors);
    check_one_of(hook, "failurePolicy", path, {"Fail", "Ignore"}, errors);
    check_one_of(hook, "matchPolicy", path, {"Equivalent", "Exact"}, errors);
    const std::string effects = text_at(hook, {"sideEffects"});
    if (find(hook, {"sideEffects"}).is_null()) {
      errors.push_back(required_value(path + ".sideEffects", "must specify one of None, NoneOnDryRun"));
    } else {
      check_one_of(hook, "sideEffects", path, {"None", "NoneOnDryRun"}, errors);
    }
    const std::int64_t timeout = integer_at(hook, {"timeoutSeconds"}, 10);
    if (timeout > 30 || timeout < 1) {
      errors.push_back(
          invalid_value(path + ".timeoutSeconds", std::to_string(timeout), "the timeout value must be between 1 and 30 seconds"));
    }
    check_selector(find(hook, {"namespaceSelector"}), path + ".namespaceSelector", errors);
    check_selector(find(hook, {"objectSelector"}), path + ".objectSelector", errors);
    check_one_of(hook, "reinvocationPolicy", path, {"IfNeeded", "Never"}, errors);
    check_hook_client(find(hook, {"clientConfig"}), path + ".clientConfig", errors);
    check_match_conditions(list_at(hook, {"matchConditions"}), false, path + ".matchConditions", errors);
    check_review_versions(list_at(hook, {"admissionReviewVersions"}), path + ".admissionReviewVersions", errors);
    if (std::find(names.begin(), names.end(), name) != names.end()) errors.push_back(duplicate_value(path + ".name", in_quotes(name)));
    names.push_back(name);
  }
}

/// The kind of the objects that hold a policy's parameters.
void check_parameter_kind(const Json& parameter, FieldErrors& errors) {
  const std::string path = "spec.paramKind";
  const std::string api = text_at(parameter, {"apiVersion"});
  std::string kind = text_at(parameter, {"kind"});
  const std::size_t slash = api.find('/');
  if (api.empty()) {
    errors.push_back(required_value(path + ".apiVersion"));
  } else if (std::count(api.begin(), api.end(), '/') > 1) {
    errors.push_back(invalid_text(path + ".apiVersion", api, "unexpected GroupVersion string: " + api));
  } else {
    const std::string group = slash == std::string::npos ? "" : api.substr(0, slash);
    const std::string version = slash == std::string::npos ? api : api.substr(slash + 1);
    if (!group.empty()) append_joined(dns1123_subdomain_problems(group), group, "", path + ".apiVersion", errors);
    if (version.empty()) errors.push_back(invalid_text(path + ".apiVersion", api, "version must be specified"));
    else append_joined(dns1035_label_problems(version), version, "", path + ".apiVersion", errors);
  }
  if (kind.empty()) return errors.push_back(required_value(path + ".kind"));
  for (char& c : kind) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  append_joined(dns1035_label_problems(kind), text_at(parameter, {"kind"}),
                "may have mixed case, but should otherwise match: ", path + ".kind", errors);
}

void check_audit_annotations(const Json& annotations, const std::string& policy, const ExpressionChecks& expressions, FieldErrors& errors) {
  constexpr std::size_t count_max = 20;
  constexpr std::size_t expression_bytes_max = 5 * 1024;
  if (annotations.size() > count_max) {
    errors.push_back(
        invalid_value("spec.auditAnnotations", "[]admissionregistration.AuditAnnotation{}", "must not have more than 20 auditAnnotations"));
  }
  std::set<std::string> seen;
  for (std::size_t i = 0; i < annotations.size(); ++i) {
    const std::string at = at_index("spec.auditAnnotations", i);
    const std::string key = text_at(annotations[i], {"key"});
    const std::string expression = trimmed_expression(text_at(annotations[i], {"valueExpression"}));
    if (policy.empty()) errors.push_back(invalid_text(at + ".key", key, "requires metadata.name be non-empty"));
    else append_problems(qualified_name_problems(policy + "/" + key), policy + "/" + key, at + ".key", errors);
    if (expression.empty()) {
      errors.push_back(required_value(at + ".valueExpression", "valueExpression is not specified"));
    } else if (expression.size() > expression_bytes_max) {
      errors.push_back(required_value(at + ".valueExpression", "must not exceed 5120 bytes in length"));
    } else {
      expressions.check(expression, ExpressionChecks::Use::annotation, at + ".valueExpression", errors);
    }
    if (!seen.insert(key).second) errors.push_back(duplicate_value(at + ".key", in_quotes(key)));
  }
}

void check_policy_validation(const Json& validation, const ExpressionChecks& expressions, const std::string& at, FieldErrors& errors) {
  const std::string expression = text_at(validation, {"expression"});
  const std::string worded = text_at(validation, {"messageExpression"});
  const std::string message = text_at(validation, {"message"});
  const std::string told = trimmed_expression(message);
  if (trimmed_expression(expression).empty()) errors.push_back(required_value(at + ".expression", "expression is not specified"));
  else expressions.check(expression, ExpressionChecks::Use::condition, at + ".expression", errors);
  if (!worded.empty() && trimmed_expression(worded).empty()) {
    errors.push_back(invalid_text(at + ".messageExpression", worded, "must be non-empty if specified"));
  } else if (!worded.empty()) {
    expressions.check(worded, ExpressionChecks::Use::message, at + ".messageExpression", errors);
  }
  if (!message.empty() && told.empty()) {
    errors.push_back(invalid_text(at + ".message", message, "message must be non-empty if specified"));
  } else if (told.find_first_of("\r\n") != std::string::npos) {
    errors.push_back(invalid_text(at + ".message", message, "message must not contain line breaks"));
  }
  check_one_of(validation, "reason", at, {"Forbidden", "Invalid", "RequestEntityTooLarge"}, errors);
}

void check_admission_policy(const Json& object, FieldErrors& errors) {
  const Json& spec = find(object, {"spec"});
  const Json& constraints = find(spec, {"matchConstraints"});
  const Json& parameter = find(spec, {"paramKind"});
  const bool with_parameters = parameter.is_object();
  check_one_of(spec, "failurePolicy", "spec", {"Fail", "Ignore"}, errors);
  if (with_parameters) check_parameter_kind(parameter, errors);
  check_match_resources(constraints, "spec.matchConstraints", errors);
  if (!constraints.is_object()) errors.push_back(required_value("spec.matchConstraints"));
  else if (list_at(constraints, {"resourceRules"}).empty()) errors.push_back(required_value("spec.matchConstraints.resourceRules"));
  check_match_conditions(list_at(spec, {"matchConditions"}), with_parameters, "spec.matchConditions", errors);
  ExpressionChecks expressions(with_parameters);
  const Json& variables = list_at(spec, {"variables"});
  for (std::size_t i = 0; i < variables.size(); ++i) {
    const std::string at = at_index("spec.variables", i);
    const std::string text = text_at(variables[i], {"expression"});
    const std::string name = text_at(variables[i], {"name"});
    if (trimmed_expression(name).empty()) errors.push_back(required_value(at + ".name", "name is not specified"));
    else if (!is_expression_name(name)) errors.push_back(invalid_text(at + ".name", name, "name is not a valid CEL identifier"));
    if (trimmed_expression(text).empty()) errors.push_back(required_value(at + ".expression", "expression is not specified"));
    else expressions.add_variable(name, text, at + ".expression", errors);
  }
  const Json& validations = list_at(spec, {"validations"});
  const Json& annotations = list_at(spec, {"auditAnnotations"});
  if (validations.empty() && annotations.empty()) {
    for (const char* key : {"spec.validations", "spec.auditAnnotations"}) {
      errors.push_back(required_value(key, "validations or auditAnnotations must contain at least one item"));
    }
  }
  for (std::size_t i = 0; i < validations.size(); ++i) {
    check_policy_validation(validations[i], expressions, at_index("spec.validations", i), errors);
  }
  check_audit_annotations(annotations, text_at(object, {"metadata", "name"}), expressions, errors);
}

/// The objects whose values a policy is given.
void check_parameter_reference(const Json& reference, FieldErrors& errors) {
  if (!reference.is_object()) return;
  const std::string path = "spec.paramRef";
  const std::string name = text_at(reference, {"name"});
  const Json& selector = find(reference, {"selector"});
  const bool both = !name.empty() && selector.is_object();
  const char* const either = "name and selector are mutually exclusive";
  if (!name.empty()) append_problems(path_segment_problems(name), name, path + ".name", errors);
  if (both) errors.push_back(forbidden_value(path + ".name", either));
  check_selector(selector, path + ".selector", errors);
  if (both) errors.push_back(forbidden_value(path + ".selector", either));
  if (name.empty() && !selector.is_object()) errors.push_back(required_value(path, "one of name or selector must be specified"));
  if (text_at(reference, {"parameterNotFoundAction"}).empty()) errors.push_back(required_value(path + ".parameterNotFoundAction"));
  else check_one_of(reference, "parameterNotFoundAction", path, {"Deny", "Allow"}, errors);
}

void check_admission_binding(const Json& spec, FieldErrors& errors) {
  const std::string policy = text_at(spec, {"policyName"});
  if (policy.empty()) {
    errors.push_back(required_value("spec.policyName"));
  } else {
    append_problems(dns1123_subdomain_problems(policy), policy, "spec.policyName", errors);
  }
  check_parameter_reference(find(spec, {"paramRef"}), errors);
  check_match_resources(find(spec, {"matchResources"}), "spec.matchResources", errors);
  const Json& actions = list_at(spec, {"validationActions"});
  if (actions.empty()) errors.push_back(required_value("spec.validationActions", "at least one validation action is required"));
  std::vector<std::string> seen;
  for (std::size_t i = 0; i < actions.size(); ++i) {
    const std::string action = actions[i].get<std::string>();
    if (action != "Audit" && action != "Deny" && action != "Warn") {
      errors.push_back(unsupported_value(at_index("spec.validationActions", i), in_quotes(action), {"Audit", "Deny", "Warn"}));
    }
    if (std::find(seen.begin(), seen.end(), action) != seen.end()) {
      errors.push_back(duplicate_value(at_index("spec.validationActions", i), in_quotes(action)));
    }
    seen.push_back(action);
  }
  const auto has = [&](const char* action) { return std::find(seen.begin(), seen.end(), action) != seen.end(); };
  if (has("Deny") && has("Warn")) {
    errors.push_back(invalid_value("spec.validationActions", shown_list(actions),
                                   "must not contain both Deny and Warn (repeating the same validation failure information in the API "
                                   "response and headers serves no purpose)"));
  }
}

}  // namespace

void check_admission_kind(const Json& object, const Resource& resource, FieldErrors& errors) {
  const Json& spec = find(object, {"spec"});
  if (resource.kind == "ValidatingAdmissionPolicy") return check_admission_policy(object, errors);
  if (resource.kind == "ValidatingAdmissionPolicyBinding") return check_admission_binding(spec, errors);
  check_webhooks(object, errors);
}

}  // namespace skidpad::fakes::kube_apiserver
