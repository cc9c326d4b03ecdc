#include "fakes/kube_apiserver/api/validation.hpp"

#include "fakes/kube_apiserver/api/container_validation.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/pod_validation.hpp"
#include "fakes/kube_apiserver/api/selector.hpp"
#include "fakes/kube_apiserver/crd/custom_definition.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

constexpr const char* immutable = "field is immutable";

/// Kinds whose own rules say nothing of metadata: what holds for every object is asked last, and only if all else is well.
bool is_metadata_looked_at_last(const Resource& resource) {
  return (resource.kind == "PodDisruptionBudget" && resource.group == "policy") || (resource.kind == "Event" && resource.group.empty());
}

Problems name_problems(const Resource& resource, std::string_view name) {
  if (resource.group.empty()) {
    if (resource.kind == "Namespace") return dns1123_label_problems(name);
    if (resource.kind == "Service") return dns1035_label_problems(name);
  }
  if (resource.group == "rbac.authorization.k8s.io" || resource.kind == "APIService") return path_segment_problems(name);
  if (resource.kind == "StatefulSet") return dns1123_label_problems(name);
  if (resource.kind == "CustomResourceDefinition" || resource.group == "certificates.k8s.io" || is_metadata_looked_at_last(resource)) return path_segment_problems(name);
  return dns1123_subdomain_problems(name);
}

void check_metadata(const Json& object, const Resource& resource, FieldErrors& errors) {
  const Json& metadata = object.at("metadata");
  const std::string prefix = text_at(metadata, {"generateName"});
  const std::string name = text_at(metadata, {"name"});
  if (!prefix.empty()) {
    std::string masked = prefix;  // a trailing dash is as good as a letter: a suffix follows
    if (masked.size() > 1 && masked.back() == '-') masked = masked.substr(0, masked.size() - 2) + "a";
    for (const std::string& problem : name_problems(resource, masked)) errors.push_back(invalid_text("metadata.generateName", prefix, problem));
  }
  if (name.empty()) {
    errors.push_back(required_value("metadata.name", "name or generateName is required"));
  } else {
    for (const std::string& problem : name_problems(resource, name)) errors.push_back(invalid_text("metadata.name", name, problem));
  }
  check_labels(find(metadata, {"labels"}), "metadata.labels", errors);
  check_annotations(find(metadata, {"annotations"}), "metadata.annotations", errors);
  for (const Json& owner : list_at(metadata, {"ownerReferences"})) {
    const std::string path = "metadata.ownerReferences";
    if (text_at(owner, {"apiVersion"}).empty()) errors.push_back(invalid_text(path + ".apiVersion", "", "version must not be empty"));
    if (text_at(owner, {"kind"}).empty()) errors.push_back(invalid_text(path + ".kind", "", "kind must not be empty"));
    if (text_at(owner, {"name"}).empty()) errors.push_back(invalid_text(path + ".name", "", "name must not be empty"));
    if (text_at(owner, {"kind"}) == "Event" && text_at(owner, {"apiVersion"}) == "v1") {
      errors.push_back(invalid_value(path, "v1.OwnerReference{}", "/v1, Kind=Event is disallowed from being an owner"));
    }
    if (text_at(owner, {"uid"}).empty()) errors.push_back(invalid_text(path + ".uid", "", "uid must not be empty"));
  }
  std::size_t controllers = 0;
  for (const Json& owner : list_at(metadata, {"ownerReferences"})) controllers += runtime::bool_at(owner, {"controller"}) ? 1 : 0;
  if (controllers > 1) {
    std::vector<std::string> names;
    for (const Json& owner : list_at(metadata, {"ownerReferences"})) {
      if (runtime::bool_at(owner, {"controller"})) names.push_back(text_at(owner, {"kind"}) + "/" + text_at(owner, {"name"}));
    }
    errors.push_back(invalid_value("metadata.ownerReferences", "[]v1.OwnerReference{}",
                                   "Only one reference can have Controller set to true. Found \"true\" in references for " + names[0] + " and " + names[1]));
  }
  std::size_t position = 0;
  for (const Json& finalizer : list_at(metadata, {"finalizers"})) append_problems(qualified_name_problems(finalizer.get<std::string>()), finalizer.get<std::string>(), "metadata.finalizers", errors);
  const bool any_finalizer = resource.custom || resource.group == "admissionregistration.k8s.io" || resource.group == "coordination.k8s.io" || resource.group == "node.k8s.io";
  if (any_finalizer || is_metadata_looked_at_last(resource)) return;
  for (const Json& finalizer : list_at(metadata, {"finalizers"})) {
    const std::string text = finalizer.get<std::string>();
    const std::string path = "metadata.finalizers[" + std::to_string(position++) + "]";
    if (text.find('/') == std::string::npos && text != "orphan" && text != "foregroundDeletion" && text != "kubernetes") {
      errors.push_back(invalid_text(path, text, "name is neither a standard finalizer name nor is it fully qualified"));
    }
  }
}

void check_config_map(const Json& object, FieldErrors& errors) {
  std::size_t size_bytes = 0;
  const Json& data = list_at(object, {"data"});
  for (const char* part : {"data", "binaryData"}) {
    for (const auto& [key, value] : list_at(object, {part}).items()) {
      for (const std::string& problem : config_map_key_problems(key)) errors.push_back(invalid_text(std::string(part) + "[" + key + "]", key, problem));
      if (std::string_view(part) == "binaryData" && data.is_object() && data.contains(key)) {
        errors.push_back(invalid_text("data[" + key + "]", key, "duplicate of key present in binaryData"));
      }
      const std::string& text = value.get_ref<const std::string&>();
      size_bytes += std::string_view(part) == "data" ? text.size() : text.size() / 4 * 3;
    }
  }
  if (size_bytes > 1048576) errors.push_back(too_long("[]", "may not be more than 1048576 bytes"));
}

/// Why a text is no JSON object, in the real server's words; "" if it is one.
std::string json_object_problem(const std::string& text) {
  const Json parsed = Json::parse(text, nullptr, false);
  if (parsed.is_object()) return "";
  if (!parsed.is_discarded()) return "json: cannot unmarshal " + std::string(parsed.type_name()) + " into Go value of type map[string]interface {}";
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (first == std::string::npos || text[first] == '{' || text[first] == '[') return "unexpected end of JSON input";
  return "invalid character '" + text.substr(first, 1) + "' looking for beginning of value";
}

void check_secret(const Json& object, FieldErrors& errors) {
  std::size_t size_bytes = 0;
  for (const auto& [key, value] : list_at(object, {"data"}).items()) {
    for (const std::string& problem : config_map_key_problems(key)) errors.push_back(invalid_text("data[" + key + "]", key, problem));
    size_bytes += value.get_ref<const std::string&>().size() / 4 * 3;
  }
  if (size_bytes > 1048576) errors.push_back(too_long("data", "may not be more than 1048576 bytes"));
  const std::string type = text_at(object, {"type"});
  const auto has = [&](const char* key) { return find(object, {"data", key}).is_string(); };
  const auto require = [&](const char* key) {
    if (!has(key)) errors.push_back(required_value(at_key("data", key)));
  };
  const auto require_json = [&](const char* key) {
    require(key);
    if (!has(key)) return;
    const auto text = runtime::base64_decoded(text_at(object, {"data", key}), runtime::Base64::one_line);
    const std::string problem = json_object_problem(text.value_or(""));
    if (!problem.empty()) errors.push_back(invalid_text(at_key("data", key), "<secret contents redacted>", problem));
  };
  if (type == "kubernetes.io/service-account-token") {
    if (text_at(object, {"metadata", "annotations", "kubernetes.io/service-account.name"}).empty()) errors.push_back(required_value("metadata.annotations[kubernetes.io/service-account.name]"));
  } else if (type == "kubernetes.io/dockercfg") {
    require_json(".dockercfg");
  } else if (type == "kubernetes.io/dockerconfigjson") {
    require_json(".dockerconfigjson");
  } else if (type == "kubernetes.io/basic-auth") {
    if (!has("username") && !has("password")) {
      require("username");
      require("password");
    }
  } else if (type == "kubernetes.io/ssh-auth") {
    if (text_at(object, {"data", "ssh-privatekey"}).empty()) errors.push_back(required_value("data[ssh-privatekey]"));
  } else if (type == "kubernetes.io/tls") {
    require("tls.crt");
    require("tls.key");
  }
}

void check_rules(const Json& object, bool namespaced, FieldErrors& errors) {
  std::size_t position = 0;
  for (const Json& rule : list_at(object, {"rules"})) {
    const std::string path = "rules[" + std::to_string(position++) + "]";
    if (list_at(rule, {"verbs"}).empty()) errors.push_back(required_value(path + ".verbs", "verbs must contain at least one value"));
    const Json& paths = list_at(rule, {"nonResourceURLs"});
    if (!paths.empty()) {
      if (namespaced) errors.push_back(invalid_value(path + ".nonResourceURLs", shown_list(paths), "namespaced rules cannot apply to non-resource URLs"));
      if (!list_at(rule, {"apiGroups"}).empty() || !list_at(rule, {"resources"}).empty() || !list_at(rule, {"resourceNames"}).empty()) {
        errors.push_back(invalid_value(path + ".nonResourceURLs", shown_list(paths), "rules cannot apply to both regular resources and non-resource URLs"));
      }
      continue;
    }
    if (list_at(rule, {"apiGroups"}).empty()) errors.push_back(required_value(path + ".apiGroups", "resource rules must supply at least one api group"));
    if (list_at(rule, {"resources"}).empty()) errors.push_back(required_value(path + ".resources", "resource rules must supply at least one resource"));
  }
}

void check_aggregation(const Json& object, FieldErrors& errors) {
  if (!find(object, {"aggregationRule"}).is_object()) return;
  const std::string path = "aggregationRule.clusterRoleSelectors";
  const Json& selectors = list_at(object, {"aggregationRule", "clusterRoleSelectors"});
  if (selectors.empty()) errors.push_back(required_value(path, "at least one clusterRoleSelector required if aggregationRule is non-nil"));
  std::size_t position = 0;
  for (const Json& selector : selectors) {
    const std::string at = at_index(path, position++);
    const std::size_t errors_before = errors.size();
    check_selector(selector, at, errors);
    if (errors.size() != errors_before) errors.push_back(invalid_text(at, "null", "invalid label selector."));
  }
}

void check_lease(const Json& object, FieldErrors& errors) {
  const Json& duration = find(object, {"spec", "leaseDurationSeconds"});
  if (duration.is_number() && duration.get<std::int64_t>() <= 0) errors.push_back(invalid_value("spec.leaseDurationSeconds", duration.dump(), "must be greater than 0"));
  const Json& transitions = find(object, {"spec", "leaseTransitions"});
  if (transitions.is_number() && transitions.get<std::int64_t>() < 0) {
    errors.push_back(invalid_value("spec.leaseTransitions", transitions.dump(), "must be greater than or equal to 0"));
  }
}

void check_role_binding(const Json& object, const Resource& resource, FieldErrors& errors) {
  const bool cluster = resource.kind == "ClusterRoleBinding";
  const std::string rbac = "rbac.authorization.k8s.io";
  const std::string group = text_at(object, {"roleRef", "apiGroup"});
  if (group != rbac) errors.push_back(unsupported_value("roleRef.apiGroup", in_quotes(group), {rbac}));
  const std::string kind = text_at(object, {"roleRef", "kind"});
  if (kind != "ClusterRole" && (cluster || kind != "Role")) {
    errors.push_back(unsupported_value("roleRef.kind", in_quotes(kind), cluster ? std::vector<std::string>{"ClusterRole"} : std::vector<std::string>{"Role", "ClusterRole"}));
  }
  const std::string name = text_at(object, {"roleRef", "name"});
  if (name.empty()) {
    errors.push_back(required_value("roleRef.name"));
  } else {
    append_problems(path_segment_problems(name), name, "roleRef.name", errors);
  }
  std::size_t position = 0;
  for (const Json& subject : list_at(object, {"subjects"})) {
    const std::string at = at_index("subjects", position++);
    const std::string who = text_at(subject, {"name"});
    const std::string of = text_at(subject, {"apiGroup"});
    const std::string sort = text_at(subject, {"kind"});
    if (who.empty()) errors.push_back(required_value(at + ".name"));
    if (sort == "ServiceAccount") {
      if (!who.empty()) append_problems(dns1123_subdomain_problems(who), who, at + ".name", errors);
      if (!of.empty()) errors.push_back(unsupported_value(at + ".apiGroup", in_quotes(of), {""}));
      if (cluster && text_at(subject, {"namespace"}).empty()) errors.push_back(required_value(at + ".namespace"));
    } else if (sort == "User" || sort == "Group") {
      if (of != rbac) errors.push_back(unsupported_value(at + ".apiGroup", in_quotes(of), {rbac}));
    } else {
      errors.push_back(unsupported_value(at + ".kind", in_quotes(sort), {"ServiceAccount", "User", "Group"}));
    }
  }
}

void check_kind(const Json& object, const Resource& resource, FieldErrors& errors) {
  const std::string& kind = resource.kind;
  if (resource.custom) return;
  if (kind == "Pod") return check_new_pod(object, errors);
  if (kind == "ConfigMap") return check_config_map(object, errors);
  if (kind == "Secret") return check_secret(object, errors);
  if (kind == "Lease") return check_lease(object, errors);
  if (kind == "Role" || kind == "ClusterRole") {
    check_rules(object, kind == "Role", errors);
    return check_aggregation(object, errors);
  }
  if (kind == "RoleBinding" || kind == "ClusterRoleBinding") return check_role_binding(object, resource, errors);
  if (kind == "CertificateSigningRequest") return check_signing_request(object, errors);
  check_workload_kind(object, resource, errors);
  check_network_kind(object, resource, errors);
  check_policy_kind(object, resource, errors);
  check_storage_kind(object, resource, errors);
  check_device_kind(object, resource, errors);
}

void check_same(const Json& object, const Json& old, std::initializer_list<std::string_view> path, FieldErrors& errors) {
  const Json& now = find(object, path);
  if (now == find(old, path)) return;
  std::string name;
  for (const std::string_view key : path) name += (name.empty() ? "" : ".") + std::string(key);
  errors.push_back(invalid_value(name, now.is_string() ? in_quotes(now.get<std::string>()) : now.dump(), immutable));
}

void check_immutable_data(const Json& object, const Json& old, FieldErrors& errors) {
  if (!runtime::bool_at(old, {"immutable"})) return;
  const char* detail = "field is immutable when `immutable` is set";
  if (!runtime::bool_at(object, {"immutable"})) errors.push_back(forbidden_value("immutable", detail));
  for (const char* part : {"data", "binaryData"}) {
    if (find(object, {part}) != find(old, {part})) errors.push_back(forbidden_value(part, detail));
  }
}

/// What a load balancer reports: for Services and Ingresses alike.
void check_balancer_status(const Json& object, const Resource& resource, FieldErrors& errors) {
  const std::string path = "status.loadBalancer.ingress";
  const Json& entries = list_at(object, {"status", "loadBalancer", "ingress"});
  if (resource.kind == "Service" && text_at(object, {"spec", "type"}) != "LoadBalancer" && !entries.empty()) {
    errors.push_back(forbidden_value(path, "may only be used when `spec.type` is 'LoadBalancer'"));
    return;
  }
  std::size_t position = 0;
  for (const Json& entry : entries) {
    const std::string at = at_index(path, position++);
    const std::string address = text_at(entry, {"ip"});
    const std::string host = text_at(entry, {"hostname"});
    if (!address.empty()) check_ip_address(address, at + ".ip", errors);
    if (host.empty()) continue;
    for (const std::string& problem : dns1123_subdomain_problems(host)) errors.push_back(invalid_text(at + ".hostname", host, problem));
    if (is_ip_address(host)) errors.push_back(invalid_text(at + ".hostname", host, "must be a DNS name, not an IP address"));
  }
}

void check_status(const Json& object, const Resource& resource, FieldErrors& errors) {
  check_workload_status(object, resource, errors);
  if ((resource.kind == "Service" && resource.group.empty()) || resource.kind == "Ingress") check_balancer_status(object, resource, errors);
  if (resource.kind == "HorizontalPodAutoscaler") {
    for (const char* key : {"currentReplicas", "desiredReplicas"}) check_not_negative(find(object, {"status"}), key, "status", errors);
  }
  if (resource.kind == "PersistentVolumeClaim") check_claim_status(find(object, {"status"}), errors);
  if (resource.kind == "ResourceQuota") {
    for (const char* key : {"hard", "used"}) check_quota_amounts(list_at(object, {"status", key}), std::string("status.") + key, errors);
  }
  if (resource.kind == "Node") check_node_status(object, errors);
  if (resource.kind == "Namespace") {
    const bool going = !find(object, {"metadata", "deletionTimestamp"}).is_null();
    const std::string phase = text_at(object, {"status", "phase"});
    if (phase != (going ? "Terminating" : "Active")) {
      errors.push_back(invalid_text("status.Phase", phase, going ? "may only be 'Terminating' if `deletionTimestamp` is not empty" : "may only be 'Active' if `deletionTimestamp` is empty"));
    }
  }
}

/// How often the real server looks at the metadata of a changed object: as at that of a new one, and at what may change in it.
/// Each look says what is wrong once more. Source: validateCommonFields of registry/rest, and each kind's ValidateUpdate.
struct MetadataLooks {
  int whole;
  int changeable;
};

MetadataLooks looks_at_metadata(const Resource& resource, std::string_view subresource) {
  static const std::set<std::string> by_spec_alone = {"Deployment", "StatefulSet", "CronJob", "HorizontalPodAutoscaler", "Lease", "PriorityClass", "StorageClass", "ResourceQuota"};
  if (resource.custom || !subresource.empty() || by_spec_alone.contains(resource.kind)) return {1, 2};
  return {2, resource.kind == "PersistentVolumeClaim" ? 3 : 2};
}

void check_changed_metadata(const Json& object, const Resource& resource, std::string_view subresource, FieldErrors& errors) {
  FieldErrors whole;
  check_metadata(object, resource, whole);
  if (whole.empty()) return;
  FieldErrors changeable;
  for (const FieldError& error : whole) {
    for (const std::string_view part : {"metadata.labels", "metadata.annotations", "metadata.ownerReferences"}) {
      if (std::string_view(error.field).substr(0, part.size()) == part) changeable.push_back(error);
    }
  }
  const MetadataLooks looks = looks_at_metadata(resource, subresource);
  for (int i = 0; i < looks.whole; ++i) errors.insert(errors.end(), whole.begin(), whole.end());
  for (int i = 0; i < looks.changeable; ++i) errors.insert(errors.end(), changeable.begin(), changeable.end());
}

/// These are checked as new ones first and then as changed ones.
bool is_checked_twice(const Resource& resource) {
  static const std::set<std::string> kinds = {"ReplicaSet", "DaemonSet", "CSINode", "VolumeAttachment", "ReplicationController", "Node", "PersistentVolume", "PersistentVolumeClaim", "NetworkPolicy",
                                              "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding"};
  return !resource.custom && kinds.contains(resource.kind);
}

}  // namespace

std::string shown_map(const Json& map) {
  if (!map.is_object()) return "map[string]string(nil)";
  std::string text = "map[string]string{";
  for (const auto& [key, value] : map.items()) text += (text.back() == '{' ? "" : ", ") + in_quotes(key) + ":" + in_quotes(value.get<std::string>());
  return text + "}";
}

std::string shown_selector(const Json& selector) {
  if (!selector.is_object()) return "\"null\"";
  std::string expressions = "(nil)";
  for (const Json& each : list_at(selector, {"matchExpressions"})) {
    expressions = expressions == "(nil)" ? "{" : expressions + ", ";
    expressions += "v1.LabelSelectorRequirement{Key:" + in_quotes(text_at(each, {"key"})) + ", Operator:" + in_quotes(text_at(each, {"operator"})) + ", Values:" + shown_list(find(each, {"values"})) + "}";
  }
  if (expressions != "(nil)") expressions += "}";
  return "v1.LabelSelector{MatchLabels:" + shown_map(find(selector, {"matchLabels"})) + ", MatchExpressions:[]v1.LabelSelectorRequirement" + expressions + "}";
}

void check_labels(const Json& labels, const std::string& path, FieldErrors& errors) {
  if (!labels.is_object()) return;
  for (const auto& [key, value] : labels.items()) {
    for (const std::string& problem : qualified_name_problems(key)) errors.push_back(invalid_text(path, key, problem));
    for (const std::string& problem : label_value_problems(value.get<std::string>())) errors.push_back(invalid_text(path, value.get<std::string>(), problem));
  }
}

bool are_annotations_too_long(const Json& annotations) {
  constexpr std::size_t bytes_max = 262144;
  std::size_t size_bytes = 0;
  for (const auto& [key, value] : annotations.items()) size_bytes += key.size() + (value.is_string() ? value.get_ref<const std::string&>().size() : 0);
  return size_bytes > bytes_max;
}

void check_annotations(const Json& annotations, const std::string& path, FieldErrors& errors) {
  if (!annotations.is_object()) return;
  for (const auto& [key, value] : annotations.items()) {
    std::string folded = key;
    for (char& c : folded) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    for (const std::string& problem : qualified_name_problems(folded)) errors.push_back(invalid_text(path, key, problem));
  }
  if (are_annotations_too_long(annotations)) errors.push_back(too_long(path, "may not be more than 262144 bytes"));
}

void check_inner_metadata(const Json& metadata, const std::string& path, FieldErrors& errors) {
  Resource any;
  any.group = "rbac.authorization.k8s.io";  // whose names have to be parts of paths, as those here
  any.custom = std::make_shared<CustomDefinition>();
  Json object = {{"metadata", metadata}};
  if (text_at(metadata, {"name"}).empty()) object["metadata"]["name"] = "fakename";
  FieldErrors found;
  check_metadata(object, any, found);
  const std::string where = text_at(metadata, {"namespace"});
  if (!where.empty()) append_problems(dns1123_label_problems(where), where, "metadata.namespace", found);
  for (FieldError& error : found) errors.push_back({error.reason, path + error.field.substr(8), error.message});
}

FieldErrors validate_create(const Json& object, const Resource& resource) {
  FieldErrors errors;
  if (resource.kind == "Event" && !resource.group.empty()) {
    check_event(object, resource, errors);
    check_metadata(object, resource, errors);
    check_newer_event(object, errors);
    return errors;
  }
  const bool last = is_metadata_looked_at_last(resource);
  if (!last) check_metadata(object, resource, errors);
  check_kind(object, resource, errors);
  if (last && errors.empty()) check_metadata(object, resource, errors);
  if (resource.kind == "Ingress") check_new_ingress(object, errors);
  if (resource.kind == "VolumeAttachment" && !resource.custom) check_new_attachment(find(object, {"spec"}), errors);
  return errors;
}

FieldErrors validate_update(const Json& object, const Json& old, const Resource& resource, std::string_view subresource) {
  FieldErrors errors;
  check_changed_metadata(object, resource, subresource, errors);
  const Json& before = find(old, {"metadata", "deletionTimestamp"});
  if (!before.is_null()) {  // no new finalizers on what is going
    std::vector<std::string> added;
    const Json& known = list_at(old, {"metadata", "finalizers"});
    for (const Json& finalizer : list_at(object, {"metadata", "finalizers"})) {
      if (std::find(known.begin(), known.end(), finalizer) == known.end()) added.push_back(finalizer.get<std::string>());
    }
    if (!added.empty()) {
      std::string shown = "[]string{";
      for (const std::string& name : added) shown += (shown.back() == '{' ? "" : ", ") + in_quotes(name);
      for (int twice = 0; twice < 2; ++twice) errors.push_back(forbidden_value("metadata.finalizers", "no new finalizers can be added if the object is being deleted, found new finalizers " + shown + "}"));
    }
  }
  if (resource.kind == "CertificateSigningRequest") check_signing_request_change(object, old, subresource, errors);
  if (subresource == "ephemeralcontainers") check_added_containers(object, old, errors);
  if (subresource == "status" && !resource.custom) check_status(object, resource, errors);
  if (subresource == "status" && resource.kind == "Pod" && resource.group.empty()) check_pod_status(object, old, errors);
  if (subresource == "status" && resource.group == "apps") {
    const Json& collisions = find(old, {"status", "collisionCount"});
    const std::int64_t now = integer_at(object, {"status", "collisionCount"});
    const bool gone = find(object, {"status", "collisionCount"}).is_null();
    if (collisions.is_number() && (gone || now < collisions.get<std::int64_t>())) errors.push_back(invalid_value("status.collisionCount", std::to_string(now), "cannot be decremented"));
  }
  if (subresource == "status" && resource.group == "batch" && resource.kind == "Job") check_job_status(object, old, errors);
  if (subresource == "finalize") check_namespace_finalizers(find(object, {"spec"}), true, errors);
  if (!subresource.empty()) return errors;
  const std::string& kind = resource.kind;
  if (kind == "Pod" && resource.group.empty()) {
    check_pod_update(object, old, errors);
    return errors;
  }
  if (kind == "Service" && resource.group.empty()) {
    if (check_service_allocations(object, errors)) {
      check_service_change(object, old, errors);
      check_service(object, errors);
    }
    return errors;
  }
  if (kind == "Secret") check_same(object, old, {"type"}, errors);
  if (kind == "Secret" || kind == "ConfigMap") check_immutable_data(object, old, errors);
  const bool is_class = kind == "IngressClass" && !resource.custom;
  if (is_class) check_network_change(object, old, resource, errors);
  if (resource.custom || kind != "PriorityClass") check_kind(object, resource, errors);
  if (is_checked_twice(resource)) {
    FieldErrors again;
    check_kind(object, resource, again);
    std::erase_if(again, [](const FieldError& error) { return error.field.compare(0, 13, "spec.podCIDRs") == 0; });  // a Node's ranges are looked at once
    errors.insert(errors.end(), again.begin(), again.end());
  }
  if (kind == "Job" && !resource.custom) check_selecting_job_spec(find(object, {"spec"}), errors);
  check_workload_change(object, old, resource, errors);
  if (!is_class) check_network_change(object, old, resource, errors);
  check_policy_change(object, old, resource, errors);
  check_storage_change(object, old, resource, errors);
  check_device_change(object, old, resource, errors);
  if (kind == "RoleBinding" || kind == "ClusterRoleBinding") {
    if (find(object, {"roleRef"}) != find(old, {"roleRef"})) errors.push_back(invalid_value("roleRef", "rbac.RoleRef{}", "cannot change roleRef"));
  }
  return errors;
}

}  // namespace skidpad::fakes::kube_apiserver
