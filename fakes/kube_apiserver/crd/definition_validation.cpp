#include "fakes/kube_apiserver/crd/definition_validation.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/crd/cel_rules.hpp"
#include "fakes/kube_apiserver/crd/schema_validation.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

void check_label(const std::string& text, const std::string& path, FieldErrors& errors) {
  const auto problems = dns1035_label_problems(text);
  if (!problems.empty()) errors.push_back(invalid_text(path, text, runtime::joined(problems)));
}

void check_names(const Json& names, FieldErrors& errors) {
  const std::string path = "spec.names.";
  for (const char* key : {"plural", "singular", "kind", "listKind"}) {
    if (text_at(names, {key}).empty()) errors.push_back(required_value(path + key));
  }
  for (const char* key : {"plural", "singular"}) {
    if (const std::string name = text_at(names, {key}); !name.empty()) check_label(name, path + key, errors);
  }
  for (const char* key : {"kind", "listKind"}) {
    const std::string given = text_at(names, {key});
    std::string lowered = given;
    for (char& c : lowered) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    const auto problems = dns1035_label_problems(lowered);
    if (!given.empty() && !problems.empty()) errors.push_back(invalid_text(path + key, given, "may have mixed case, but should otherwise match: " + runtime::joined(problems)));
  }
  const auto check_all = [&](const char* key) {
    std::size_t position = 0;
    for (const Json& each : list_at(names, {key})) check_label(each.get<std::string>(), at_index(path + key, position++), errors);
  };
  check_all("shortNames");
  const std::string kind = text_at(names, {"kind"});
  if (!kind.empty() && kind == text_at(names, {"listKind"})) errors.push_back(invalid_text(path + "listKind", kind, "kind and listKind may not be the same"));
  check_all("categories");
}

/// @return  true if the path may be looked at further
bool check_path(const std::string& text, const std::string& path, FieldErrors& errors) {
  if (text.front() == '.') return true;
  errors.push_back(invalid_text(path, text, "must be a simple json path starting with ."));
  return false;
}

void check_scale(const Json& scale, const std::string& path, FieldErrors& errors) {
  const std::pair<const char*, const char*> paths[] = {{"specReplicasPath", ".spec"}, {"statusReplicasPath", ".status"}};
  for (const auto& [key, under] : paths) {
    const std::string text = text_at(scale, {key});
    const std::string at = path + "." + key;
    if (text.empty()) {
      errors.push_back(required_value(at));
    } else if (check_path(text, at, errors) && text.find(std::string(under) + ".") != 0) {
      errors.push_back(invalid_text(at, text, std::string("should be a json path under ") + under));
    }
  }
  const std::string labels = text_at(scale, {"labelSelectorPath"});
  const std::string at = path + ".labelSelectorPath";
  if (!labels.empty() && check_path(labels, at, errors) && labels.find(".spec.") != 0 && labels.find(".status.") != 0) {
    errors.push_back(invalid_text(at, labels, "should be a json path under either .spec or .status"));
  }
}

void check_columns(const Json& columns, const std::string& path, FieldErrors& errors) {
  static const std::vector<std::string> types = {"boolean", "date", "integer", "number", "string"};
  static const std::vector<std::string> formats = {"byte", "date", "date-time", "double", "float", "int32", "int64", "password"};
  std::size_t position = 0;
  for (const Json& column : columns) {
    const std::string at = at_index(path, position++);
    if (text_at(column, {"name"}).empty()) errors.push_back(required_value(at + ".name"));
    const std::string type = text_at(column, {"type"});
    if (type.empty()) {
      errors.push_back(required_value(at + ".type", "must be one of " + runtime::joined(types)));
    } else if (std::find(types.begin(), types.end(), type) == types.end()) {
      errors.push_back(invalid_text(at + ".type", type, "must be one of " + runtime::joined(types)));
    }
    const std::string format = text_at(column, {"format"});
    if (!format.empty() && std::find(formats.begin(), formats.end(), format) == formats.end()) errors.push_back(invalid_text(at + ".format", format, "must be one of " + runtime::joined(formats)));
    const std::string where = text_at(column, {"jsonPath"});
    if (where.empty()) {
      errors.push_back(required_value(at + ".JSONPath"));
    } else {
      check_path(where, at + ".JSONPath", errors);
    }
  }
}

void check_selectable(const Json& fields, const Json& schema, const std::string& path, FieldErrors& errors) {
  if (!fields.empty() && !schema.is_object()) {
    const bool shared = path == "spec.selectableFields";
    return errors.push_back(invalid_text(path, "", std::string("selectableFields may only be set when ") + (shared ? "validations.schema is included" : "version.schema.openAPIV3Schema is not included")));
  }
  std::size_t position = 0;
  std::vector<std::string> seen;
  for (const Json& field : fields) {
    const std::string at = at_index(path, position++) + ".jsonPath";
    const std::string where = text_at(field, {"jsonPath"});
    if (where.empty()) {
      errors.push_back(required_value(at));
      continue;
    }
    if (where[0] != '.' && where[0] != '[') {
      errors.push_back(invalid_text(at, where, "is an invalid path: expected [ or . but got: " + where));
      continue;
    }
    const Json* target = schema_at(schema, where);
    if (target == nullptr) {
      errors.push_back(invalid_text(at, where, "is an invalid path: does not refer to a valid field"));
      continue;
    }
    const std::string type = text_at(*target, {"type"});
    if (where.find(".metadata") == 0) errors.push_back(invalid_text(at, where, "must not point to fields in metadata"));
    if (type != "string" && type != "boolean" && type != "integer") {
      errors.push_back(invalid_text(at, where, "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed."));
    }
    if (std::find(seen.begin(), seen.end(), where) != seen.end()) errors.push_back(duplicate_value(at, in_quotes(where)));
    seen.push_back(where);
  }
  if (seen.size() > 8) errors.push_back(too_many(path, seen.size(), 8));
}

/// With a status of its own an object is not judged as a whole, so neither can its schema speak of the whole.
void check_root_with_status(const Json& schema, const std::string& path, FieldErrors& errors) {
  static const std::set<std::string> allowed = {"description", "type", "format", "title", "maximum", "exclusiveMaximum", "minimum", "exclusiveMinimum", "maxLength", "minLength", "pattern", "maxItems",
                                                "minItems", "uniqueItems", "multipleOf", "required", "items", "properties", "externalDocs", "example", "x-kubernetes-preserve-unknown-fields", "x-kubernetes-validations"};
  if (const std::string type = text_at(schema, {"type"}); !type.empty() && type != "object") {
    return errors.push_back(invalid_text(path + ".type", type, "only \"object\" is allowed as the type at the root of the schema if the status subresource is enabled"));
  }
  if (std::all_of(schema.items().begin(), schema.items().end(), [&](const auto& member) { return allowed.contains(member.key()); })) return;
  errors.push_back(invalid_value(path, "apiextensions.JSONSchemaProps{}",
                                 "only [Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items "
                                 "Properties ExternalDocs Example XPreserveUnknownFields XValidations] fields are allowed at the root of the schema if the status subresource is enabled"));
}

/// What a version says, or, if all versions say the same, the definition: the real server names it where it keeps it.
void check_version(const Json& version, const std::string& path, const std::string& schema_path, const std::function<bool(const char*)>& here, FieldErrors& errors) {
  const Json& schema = find(version, {"schema", "openAPIV3Schema"});
  if (here("schema") && schema.is_object() && find(version, {"subresources", "status"}).is_object()) check_root_with_status(schema, schema_path + ".openAPIV3Schema", errors);
  if (here("schema") && schema.is_object()) check_definition_schema(schema, schema_path + ".openAPIV3Schema", errors);
  if (const Json& scale = find(version, {"subresources", "scale"}); here("subresources") && scale.is_object()) check_scale(scale, path + ".subresources.scale", errors);
  if (here("additionalPrinterColumns")) check_columns(list_at(version, {"additionalPrinterColumns"}), path + ".additionalPrinterColumns", errors);
  if (here("selectableFields")) check_selectable(list_at(version, {"selectableFields"}), here("schema") ? schema : Json(), path + ".selectableFields", errors);
}

void check_versions(const Json& spec, FieldErrors& errors) {
  const Json& versions = list_at(spec, {"versions"});
  const auto is_shared = [&](const char* key) {
    return std::all_of(versions.begin(), versions.end(), [&](const Json& each) { return find(each, {key}) == find(versions[0], {key}); });
  };
  const auto is_own = [&](const char* key) { return !is_shared(key); };
  std::size_t stored = 0;
  std::set<std::string> names;
  for (std::size_t i = 0; i < versions.size(); ++i) {
    const std::string at = at_index("spec.versions", i);
    if (!find(versions[i], {"schema", "openAPIV3Schema"}).is_object()) errors.push_back(required_value(at + ".schema.openAPIV3Schema", "schemas are required"));
  }
  for (std::size_t i = 0; i < versions.size(); ++i) {
    const std::string at = at_index("spec.versions", i);
    stored += runtime::bool_at(versions[i], {"storage"}) ? 1 : 0;
    names.insert(text_at(versions[i], {"name"}));
    check_label(text_at(versions[i], {"name"}), at + ".name", errors);
    if (!runtime::bool_at(versions[i], {"deprecated"}) && find(versions[i], {"deprecationWarning"}).is_string()) {
      errors.push_back(invalid_text(at + ".deprecationWarning", text_at(versions[i], {"deprecationWarning"}), "can only be set for deprecated versions"));
    } else if (find(versions[i], {"deprecationWarning"}) == "") {
      errors.push_back(invalid_text(at + ".deprecationWarning", "", "must not be an empty string"));
    }
    check_version(versions[i], at, at + ".schema", is_own, errors);
  }
  const std::string shown = std::string("[]apiextensions.CustomResourceDefinitionVersion") + (versions.empty() ? "(nil)" : "{}");
  if (names.size() != versions.size()) errors.push_back(invalid_value("spec.versions", shown, "must contain unique version names"));
  if (stored != 1) errors.push_back(invalid_value("spec.versions", shown, "must have exactly one version marked as storage version"));
  if (const std::string first = versions.empty() ? "" : text_at(versions[0], {"name"}); !first.empty()) check_label(first, "spec.version", errors);
  check_names(find(spec, {"names"}), errors);
  if (!versions.empty()) check_version(versions[0], "spec", "spec.validation", is_shared, errors);
}

bool is_established(const Json& definition) {
  const Json& conditions = list_at(definition, {"status", "conditions"});
  return std::any_of(conditions.begin(), conditions.end(), [](const Json& condition) { return text_at(condition, {"type"}) == "Established" && text_at(condition, {"status"}) == "True"; });
}

/// @param old  an authority that was no use may stay so
void check_conversion(const Json& conversion, const Json& old, FieldErrors& errors) {
  const std::string path = "spec.conversion";
  const std::string strategy = text_at(conversion, {"strategy"});
  const Json& webhook = find(conversion, {"webhook"});
  const Json& client = find(webhook, {"clientConfig"});
  if (strategy.empty()) errors.push_back(required_value(path + ".strategy"));
  check_one_of(conversion, "strategy", path, {"None", "Webhook"}, errors);
  if (strategy != "Webhook") {
    if (client.is_object()) errors.push_back(forbidden_value(path + ".webhookClientConfig", "should not be set when strategy is not set to Webhook"));
    if (!list_at(webhook, {"conversionReviewVersions"}).empty()) errors.push_back(forbidden_value(path + ".conversionReviewVersions", "should not be set when strategy is not set to Webhook"));
    return;
  }
  if (!client.is_object()) {
    errors.push_back(required_value(path + ".webhookClientConfig", "required when strategy is set to Webhook"));
  } else {
    check_hook_client(client, path + ".webhookClientConfig", errors);
    const std::string trouble = trouble_with_authority(conversion);
    const std::string bundle = runtime::base64_decoded(text_at(client, {"caBundle"}), runtime::Base64::one_line).value_or("");
    if (!trouble.empty() && is_established(old) && trouble_with_authority(find(old, {"spec", "conversion"})).empty()) errors.push_back(invalid_value(path + ".webhookClientConfig.caBundle", shown_bytes(bundle), trouble));
  }
  const Json& versions = list_at(webhook, {"conversionReviewVersions"});
  const bool known = std::any_of(versions.begin(), versions.end(), [](const Json& each) { return each == "v1" || each == "v1beta1"; });
  for (std::size_t i = 0; i < versions.size(); ++i) {
    const std::string version = versions[i].get<std::string>();
    const auto here = versions.begin() + static_cast<std::ptrdiff_t>(i);
    const std::string at = at_index(path + ".conversionReviewVersions", i);
    if (std::find(versions.begin(), here, *here) != here) {
      errors.push_back(invalid_text(at, version, "duplicate version"));
    } else {
      append_problems(dns1035_label_problems(version), version, at, errors);
    }
  }
  if (versions.empty()) {
    errors.push_back(required_value(path + ".conversionReviewVersions"));
  } else if (!known) {
    errors.push_back(invalid_value(path + ".conversionReviewVersions", shown_list(versions), "must include at least one of v1, v1beta1"));
  }
}

/// What a definition may not change, some of it only once it serves.
void check_change(const Json& definition, const Json& old, FieldErrors& errors) {
  const auto keep = [&](std::initializer_list<std::string_view> where, const std::string& path) {
    const std::string now = text_at(definition, where);
    if (now != text_at(old, where)) errors.push_back(invalid_text(path, now, "field is immutable"));
  };
  if (is_established(old)) {
    keep({"spec", "scope"}, "spec.scope");
    keep({"spec", "names", "kind"}, "spec.names.kind");
  }
  keep({"spec", "group"}, "spec.group");
  keep({"spec", "names", "plural"}, "spec.names.plural");
}

void check_stored_versions(const Json& definition, FieldErrors& errors) {
  const Json& versions = list_at(definition, {"spec", "versions"});
  const bool any = std::any_of(versions.begin(), versions.end(), [](const Json& version) { return runtime::bool_at(version, {"storage"}); });
  const Json& stored = list_at(definition, {"status", "storedVersions"});
  if (!any && stored.empty()) errors.push_back(invalid_value("status.storedVersions", "[]string(nil)", "must have at least one stored version"));
  std::vector<Json> marked;  // as the stored version; the first of them joins those that were it before
  for (const Json& version : versions) {
    if (runtime::bool_at(version, {"storage"})) marked.push_back(find(version, {"name"}));
  }
  if (marked.size() > 1 && marked.back() != marked.front() && std::find(stored.begin(), stored.end(), marked.back()) == stored.end()) {
    Json joined = stored.is_array() ? stored : Json::array();
    if (std::find(joined.begin(), joined.end(), marked.front()) == joined.end()) joined.push_back(marked.front());
    errors.push_back(invalid_value("status.storedVersions", shown_list(joined), "must have the storage version " + marked.back().get<std::string>()));
  }
  for (std::size_t i = 0; i < stored.size(); ++i) {
    const bool there = std::any_of(versions.begin(), versions.end(), [&](const Json& version) { return find(version, {"name"}) == stored[i]; });
    if (!there) errors.push_back(invalid_text(at_index("status.storedVersions", i), stored[i].get<std::string>(), "must appear in spec.versions"));
  }
}

void check_group(const std::string& group, FieldErrors& errors) {
  const auto problems = dns1123_subdomain_problems(group);
  if (group.empty()) {
    errors.push_back(required_value("spec.group"));
  } else if (!problems.empty()) {
    errors.push_back(invalid_text("spec.group", group, runtime::joined(problems)));
  } else if (group.find('.') == std::string::npos) {
    errors.push_back(invalid_text("spec.group", group, "should be a domain with at least one dot"));
  }
}

}  // namespace

std::string trouble_with_authority(const Json& conversion) {
  const std::string bundle = runtime::base64_decoded(text_at(conversion, {"webhook", "clientConfig", "caBundle"}), runtime::Base64::one_line).value_or("");
  if (bundle.empty() || bundle.find("-----BEGIN CERTIFICATE-----") != std::string::npos) return "";
  const bool other = bundle.find("-----BEGIN ") != std::string::npos;
  return std::string("unable to load root certificates: ") + (other ? "no valid certificate authority data seen" : "unable to parse bytes as PEM block");
}

FieldErrors definition_errors(const Json& definition, const Json& old) {
  const Json& spec = find(definition, {"spec"});
  FieldErrors errors;
  const std::string name = text_at(definition, {"metadata", "name"});
  const std::string group = text_at(spec, {"group"});
  if (old.is_null()) append_problems(name.empty() ? Problems() : dns1123_subdomain_problems(name), name, "metadata.name", errors);
  if (old.is_null() && !name.empty() && name != text_at(spec, {"names", "plural"}) + "." + group) errors.push_back(invalid_text("metadata.name", name, "must be spec.names.plural+\".\"+spec.group"));
  check_group(group, errors);
  if (text_at(spec, {"scope"}).empty()) errors.push_back(required_value("spec.scope"));
  check_one_of(spec, "scope", "spec", {"Cluster", "Namespaced"}, errors);
  check_versions(spec, errors);
  check_conversion(find(spec, {"conversion"}), old, errors);
  if (!old.is_null()) check_change(definition, old, errors);
  check_stored_versions(definition, errors);
  const auto ends_with = [&](std::string_view suffix) { return group.size() >= suffix.size() && group.compare(group.size() - suffix.size(), suffix.size(), suffix) == 0; };
  if (old.is_null() && (ends_with(".k8s.io") || ends_with(".kubernetes.io")) && text_at(definition, {"metadata", "annotations", "api-approved.kubernetes.io"}).empty()) {
    errors.push_back(required_value("metadata.annotations[api-approved.kubernetes.io]",
                                    "protected groups must have approval annotation \"api-approved.kubernetes.io\", see https://github.com/kubernetes/enhancements/pull/1111"));
  }
  if (runtime::bool_at(spec, {"preserveUnknownFields"})) {
    errors.push_back(invalid_value("spec.preserveUnknownFields", "true", "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead"));
  }
  return errors;
}

}  // namespace skidpad::fakes::kube_apiserver
