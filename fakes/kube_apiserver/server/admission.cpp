#include "fakes/kube_apiserver/server/admission.hpp"

#include "fakes/kube_apiserver/access/escalation.hpp"
#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/limits.hpp"
#include "fakes/kube_apiserver/server/node_restriction.hpp"
#include "fakes/kube_apiserver/server/pod_security.hpp"
#include "fakes/kube_apiserver/server/policies.hpp"
#include "harness/client/kubernetes/pod_references.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr const char* mirror_annotation = "kubernetes.io/config.mirror";

/// What is refused before its name has been made goes by the prefix of that.
std::string name_asked_for(const Json& object) {
  for (const char* key : {"name", "generateName"}) {
    if (const std::string name = text_at(object, {"metadata", key}); !name.empty()) return name;
  }
  return "Unknown";
}

ApiError pod_forbidden(const std::string& name, const std::string& detail) { return forbidden("", "pods", name, detail); }

bool is_pod(const Resource& resource) { return resource.kind == "Pod" && resource.group.empty(); }

bool has_toleration(const Json& spec, const char* key) {
  for (const Json& toleration : list_at(spec, {"tolerations"})) {
    const std::string effect = text_at(toleration, {"effect"});
    const std::string wanted = text_at(toleration, {"key"});
    if ((wanted == key || wanted.empty()) && (effect == "NoExecute" || effect.empty())) return true;
  }
  return false;
}

void add_tolerations(Json& spec, std::int64_t not_ready_seconds, std::int64_t unreachable_seconds) {
  const std::pair<const char*, std::int64_t> wanted[] = {{"node.kubernetes.io/not-ready", not_ready_seconds}, {"node.kubernetes.io/unreachable", unreachable_seconds}};
  for (const auto& [key, seconds] : wanted) {
    if (has_toleration(spec, key)) continue;
    spec["tolerations"].push_back({{"key", key}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", seconds}});
  }
}

/// The mirror of a static pod has no account, and nothing that an account could read.
void check_mirror(const Json& pod) {
  const auto refuse = [&](const char* why) { return pod_forbidden(text_at(pod, {"metadata", "name"}), why); };
  if (!text_at(pod, {"spec", "serviceAccountName"}).empty()) throw refuse("a mirror pod may not reference service accounts");
  if (!client::references_of(pod).secrets.empty()) throw refuse("a mirror pod may not reference secrets");
  for (const Json& volume : list_at(pod, {"spec", "volumes"})) {
    for (const Json& source : list_at(volume, {"projected", "sources"})) {
      if (source.contains("serviceAccountToken")) throw refuse("a mirror pod may not use ServiceAccountToken volume projections");
    }
  }
}

/// @param suffix  of the volume's name, unless there is one already
void mount_token(Json& spec, const std::string& suffix) {
  const char* where = "/var/run/secrets/kubernetes.io/serviceaccount";
  const std::string prefix = "kube-api-access-";
  std::string volume = prefix + suffix;
  bool made = false;
  for (const Json& each : list_at(spec, {"volumes"})) {
    const std::string name = text_at(each, {"name"});
    if (made || name.compare(0, prefix.size(), prefix) != 0) continue;
    volume = name;
    made = true;
  }
  bool used = false;
  for (const char* list : {"initContainers", "containers"}) {
    const auto containers = spec.find(list);
    if (containers == spec.end()) continue;
    for (Json& container : *containers) {
      const Json& mounts = list_at(container, {"volumeMounts"});
      if (std::any_of(mounts.begin(), mounts.end(), [&](const Json& mount) { return text_at(mount, {"mountPath"}) == where; })) continue;
      container["volumeMounts"].push_back({{"name", volume}, {"readOnly", true}, {"mountPath", where}});
      used = true;
    }
  }
  if (!used || made) return;
  spec["volumes"].push_back(
      {{"name", volume},
       {"projected",
        {{"sources",
          Json::array({{{"serviceAccountToken", {{"expirationSeconds", 3607}, {"path", "token"}}}},
                       {{"configMap", {{"name", "kube-root-ca.crt"}, {"items", Json::array({{{"key", "ca.crt"}, {"path", "ca.crt"}}})}}}},
                       {{"downwardAPI", {{"items", Json::array({{{"path", "namespace"}, {"fieldRef", {{"apiVersion", "v1"}, {"fieldPath", "metadata.namespace"}}}}})}}}}})},
         {"defaultMode", 420}}}});
}

/// Whoever may write an object may take away what keeps it from being deleted, whatever it grants.
bool only_prepares_deletion(const Json& object, const Json& old) {
  const auto rest = [](Json value) {
    for (const char* key : {"ownerReferences", "finalizers", "managedFields", "resourceVersion"}) value["metadata"].erase(key);
    return value;
  };
  return rest(object) == rest(old);
}

}  // namespace

Task<void> Admission::complete_new(Request& request, Json& object) {
  co_await run_plugins(request, object);
  if (!webhooks_.any()) co_return;
  Webhooks::Rounds rounds;
  Json wished = co_await webhooks_.mutate_once(request, "CREATE", std::move(object), Json(), rounds);
  object = std::move(wished);
  if (!rounds.changed) co_return;
  co_await run_plugins(request, object);  // what a webhook added is completed, too
  wished = co_await webhooks_.mutate_once(request, "CREATE", std::move(object), Json(), rounds);
  object = std::move(wished);
}

Task<void> Admission::judge_new(Request& request, const Json& object) {
  admit_limits(context_, request, object);
  if (is_pod(*request.resource) && !list_at(object, {"spec", "overhead"}).empty()) {
    const ObjectPtr chosen = context_.store.cached("/registry/runtimeclasses/" + text_at(object, {"spec", "runtimeClassName"}));
    const bool defined = chosen && find(chosen->value(), {"overhead", "podFixed"}).is_object();
    if (!defined) throw pod_forbidden(name_asked_for(object), "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
  }
  if (is_on("PodSecurity")) admit_by_security_standards(context_.store, request, object, Json());
  admit_by_policies(context_, request, "CREATE", object, Json());
  if (webhooks_.any()) co_await webhooks_.admit(request, "CREATE", object, Json());
  co_await admit_quota(context_, request, object);
}

void Admission::judge_change(Request& request, const Json& object, const Json& old) {
  if (request.resource->group == "rbac.authorization.k8s.io" && !only_prepares_deletion(object, old)) {
    Json judged = object;
    if (const Json& rule = find(old, {"aggregationRule"}); rule.is_object()) judged.emplace("aggregationRule", rule);  // who ends it needs the same rights
    admit_grant(request, judged);
  }
  restrict_node(context_, request, Operation::update, object, old);
  const bool changes_claim = request.resource->kind == "PersistentVolumeClaim" && request.sub == nullptr;
  if (changes_claim && find(old, {"metadata", "deletionTimestamp"}).is_null()) admit_limits(context_, request, object);
  if (changes_claim) admit_growth(object, old);
  if (is_on("PodSecurity")) admit_by_security_standards(context_.store, request, object, old);
  admit_by_policies(context_, request, "UPDATE", object, old);
}

Task<void> Admission::judge_removal(Request& request, const Json& stored) {
  if (request.info.subresource == "eviction" || (!has_policies(context_.store) && !webhooks_.any())) co_return;  // the eviction was judged
  const Json shown = in_version(request, stored);
  if (webhooks_.any()) (void)co_await webhooks_.mutate(request, "DELETE", Json(), shown);  // there is nothing to change, but they may refuse
  admit_by_policies(context_, request, "DELETE", Json(), shown);
  if (webhooks_.any()) co_await webhooks_.admit(request, "DELETE", Json(), shown);
}

Task<void> Admission::check_namespace(const Request& request, const std::string& name) {
  const std::string& where = request.info.object_namespace;
  const std::string key = "/registry/namespaces/" + where;
  ObjectPtr found = context_.store.cached(key);
  if (!found) found = co_await context_.store.read(key);
  if (!found) {
    static const Resource* const namespaces = find_built_in("", "v1", "namespaces");
    throw not_found(*namespaces, where);
  }
  const Resource& resource = *request.resource;
  if (find(found->value(), {"metadata", "deletionTimestamp"}).is_null()) co_return;
  ApiError error = forbidden(resource.group, resource.plural, name, "unable to create new content in namespace " + where + " because it is being terminated");
  error.details["causes"] = Json::array({{{"reason", "NamespaceTerminating"}, {"message", "namespace " + where + " is being terminated"}, {"field", "metadata.namespace"}}});
  throw error;
}

Task<void> Admission::run_plugins(Request& request, Json& object) {
  const Resource& resource = *request.resource;
  const std::string name = name_asked_for(object);
  if (resource.namespaced) co_await check_namespace(request, name);
  const bool mirror = is_pod(resource) && find(object, {"metadata", "annotations", mirror_annotation}).is_string();
  if (mirror && is_on("ServiceAccount")) check_mirror(object);
  restrict_node(context_, request, Operation::create, object, Json());
  admit_grant(request, object);
  if (resource.kind == "PersistentVolumeClaim" && is_on("DefaultStorageClass")) {
    const std::string chosen = default_class("/registry/storageclasses/", "storageclass.kubernetes.io/is-default-class");
    if (!chosen.empty() && !object["spec"].contains("storageClassName")) object["spec"]["storageClassName"] = chosen;
  }
  if (resource.kind == "Ingress" && is_on("DefaultIngressClass")) {
    const std::string chosen = default_class("/registry/ingressclasses/", "ingressclass.kubernetes.io/is-default-class");
    const bool annotated = find(object, {"metadata", "annotations", "kubernetes.io/ingress.class"}).is_string();
    if (!chosen.empty() && !annotated && !object["spec"].contains("ingressClassName")) object["spec"]["ingressClassName"] = chosen;
  }
  if (resource.kind == "PriorityClass" && runtime::bool_at(object, {"globalDefault"})) {
    context_.store.visit("/registry/priorityclasses/", [&](const ObjectPtr& each) {
      if (!runtime::bool_at(each->value(), {"globalDefault"})) return;
      throw forbidden(resource.group, resource.plural, name, "PriorityClass " + std::string(each->name()) + " is already marked as default. Only one default can exist");
    });
  }
  if (resource.kind == "CertificateSigningRequest" && text_at(object, {"spec", "signerName"}) == "kubernetes.io/kube-apiserver-client") {
    const auto facts = context_.runtime.pki().read_request(runtime::base64_decoded(text_at(object, {"spec", "request"}), runtime::Base64::one_line).value_or(""));
    const bool masters = facts && std::find(facts.value().organizations.begin(), facts.value().organizations.end(), "system:masters") != facts.value().organizations.end();
    if (masters) throw forbidden(resource.group, resource.plural, name, "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed");
  }
  if (!is_pod(resource)) co_return;
  Json& spec = object["spec"];
  // ServiceAccount
  std::string account = text_at(spec, {"serviceAccountName"});
  if (!mirror && is_on("ServiceAccount")) {
    if (account.empty()) account = "default";
    spec["serviceAccountName"] = spec["serviceAccount"] = account;
    const std::string key = "/registry/serviceaccounts/" + request.info.object_namespace + "/" + account;
    ObjectPtr found = context_.store.cached(key);
    if (!found) found = co_await context_.store.read(key);
    if (!found) throw pod_forbidden(name, "error looking up service account " + request.info.object_namespace + "/" + account + ": serviceaccount \"" + account + "\" not found");
    const Json& wish = find(spec, {"automountServiceAccountToken"});
    const Json& rule = find(found->value(), {"automountServiceAccountToken"});
    const bool mount = wish.is_boolean() ? wish.get<bool>() : rule.is_boolean() ? rule.get<bool>() : true;
    if (mount) mount_token(spec, context_.random.name_suffix(5));
    const Json& secrets = list_at(found->value(), {"imagePullSecrets"});
    if (!secrets.empty() && list_at(spec, {"imagePullSecrets"}).empty()) spec["imagePullSecrets"] = secrets;
  }
  // Priority
  std::string class_name = text_at(spec, {"priorityClassName"});
  std::int64_t priority = 0;
  std::string preemption = "PreemptLowerPriority";
  ObjectPtr chosen;
  if (class_name.empty()) {
    context_.store.visit("/registry/priorityclasses/", [&](const ObjectPtr& each) {
      if (runtime::bool_at(each->value(), {"globalDefault"})) chosen = each;
    });
    if (chosen) spec["priorityClassName"] = std::string(chosen->name());
  } else {
    const std::string key = "/registry/priorityclasses/" + class_name;
    chosen = context_.store.cached(key);
    if (!chosen) chosen = co_await context_.store.read(key);
    if (!chosen) throw pod_forbidden(name, "no PriorityClass with name " + class_name + " was found");
  }
  if (chosen) {
    priority = runtime::integer_at(chosen->value(), {"value"});
    preemption = text_at(chosen->value(), {"preemptionPolicy"}, preemption);
  }
  const Json& own = find(spec, {"priority"});
  if (own.is_number() && own.get<std::int64_t>() != priority) {
    throw pod_forbidden(name, "the integer value of priority (" + own.dump() + ") must not be provided in pod spec; priority admission controller computed " +
                                  std::to_string(priority) + " from the given PriorityClass name");
  }
  spec["priority"] = priority;
  if (const std::string own_policy = text_at(spec, {"preemptionPolicy"}, preemption); own_policy != preemption) {
    throw pod_forbidden(name, "the string value of PreemptionPolicy (" + own_policy + ") must not be provided in pod spec; priority admission controller computed " + preemption +
                                  " from the given PriorityClass name");
  }
  spec["preemptionPolicy"] = preemption;
  add_default_tolerations(object);
  co_await admit_runtime_class(spec, name);
  fill_in_limits(context_, request, object);
}

void Admission::add_default_tolerations(Json& pod) const {
  if (is_on("DefaultTolerationSeconds")) add_tolerations(pod["spec"], context_.options.not_ready_seconds, context_.options.unreachable_seconds);
}

/// What a pod's runtime costs and where it is to be had.
Task<void> Admission::admit_runtime_class(Json& spec, const std::string& pod_name) {
  const std::string class_name = text_at(spec, {"runtimeClassName"});
  ObjectPtr found;
  if (!class_name.empty()) {
    const std::string key = "/registry/runtimeclasses/" + class_name;
    found = context_.store.cached(key);
    if (!found) found = co_await context_.store.read(key);
    if (!found) throw pod_forbidden(pod_name, "pod rejected: RuntimeClass \"" + class_name + "\" not found");
  }
  const Json& fixed = found ? find(found->value(), {"overhead", "podFixed"}) : find(Json(), {"none"});
  if (!found) co_return;
  if (fixed.is_object()) {
    if (find(spec, {"overhead"}).is_object() && spec["overhead"] != fixed) throw pod_forbidden(pod_name, "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
    spec["overhead"] = fixed;
  }
  for (const auto& [label, value] : list_at(found->value(), {"scheduling", "nodeSelector"}).items()) {
    const std::string wanted = value.get<std::string>(), own = text_at(spec, {"nodeSelector", label}, wanted);
    if (own != wanted) throw pod_forbidden(pod_name, "conflict: runtimeClass.scheduling.nodeSelector[" + label + "] = " + wanted + "; pod.spec.nodeSelector[" + label + "] = " + own);
    spec["nodeSelector"][label] = value;
  }
  for (const Json& toleration : list_at(found->value(), {"scheduling", "tolerations"})) {
    const Json& own = list_at(spec, {"tolerations"});
    if (std::find(own.begin(), own.end(), toleration) == own.end()) spec["tolerations"].push_back(toleration);
  }
}

/// The one class marked as the default, or the newest of several; "" if there is none.
std::string Admission::default_class(const std::string& prefix, const char* annotation) {
  ObjectPtr chosen;
  context_.store.visit(prefix, [&](const ObjectPtr& each) {
    if (text_at(each->value(), {"metadata", "annotations", annotation}) != "true") return;
    if (!chosen || text_at(each->value(), {"metadata", "creationTimestamp"}) > text_at(chosen->value(), {"metadata", "creationTimestamp"})) chosen = each;
  });
  return chosen ? std::string(chosen->name()) : "";
}

/// Roles and bindings hold no more than their writer may give.
void Admission::admit_grant(const Request& request, const Json& object) {
  const Resource& resource = *request.resource;
  if (resource.group != "rbac.authorization.k8s.io" || request.user.in_group("system:masters") || !context_.authorizer.uses_rbac()) return;
  const std::string name = text_at(object, {"metadata", "name"});
  const bool binding = resource.kind == "RoleBinding" || resource.kind == "ClusterRoleBinding";
  Attributes attributes;
  attributes.user = request.user;
  attributes.verb = binding ? "bind" : "escalate";
  attributes.group = resource.group;
  attributes.resource = resource.plural;
  attributes.name = name;
  attributes.object_namespace = resource.namespaced ? request.info.object_namespace : "";
  Json rules = list_at(object, {"rules"});
  if (binding) {
    const bool cluster = text_at(object, {"roleRef", "kind"}) == "ClusterRole";
    attributes.resource = cluster ? "clusterroles" : "roles";
    attributes.name = text_at(object, {"roleRef", "name"});
    if (context_.authorizer.decide(attributes).allowed) return;
    if (!cluster && !resource.namespaced) throw bad_request("Namespace parameter required.");
    const ObjectPtr role = context_.store.cached(cluster ? "/registry/clusterroles/" + attributes.name : "/registry/roles/" + request.info.object_namespace + "/" + attributes.name);
    if (!role) throw not_found(resource, attributes.name);
    rules = list_at(role->value(), {"rules"});
  } else if (context_.authorizer.decide(attributes).allowed) {
    return;
  }
  const std::string problem = escalation_problem(context_.authorizer, request.user, rules, resource.namespaced ? request.info.object_namespace : "");
  if (!problem.empty()) throw forbidden(resource.group, resource.plural, name, problem);
  if (!find(object, {"aggregationRule"}).is_object()) return;
  const Json everything = Json::array({{{"apiGroups", {"*"}}, {"resources", {"*"}}, {"verbs", {"*"}}}, {{"nonResourceURLs", {"*"}}, {"verbs", {"*"}}}});
  if (!escalation_problem(context_.authorizer, request.user, everything, "").empty()) throw forbidden(resource.group, resource.plural, name, "must have cluster-admin privileges to use the aggregationRule");
}

/// A claim grows only where its storage class says that it can.
void Admission::admit_growth(const Json& claim, const Json& old) {
  const auto size = [](const Json& each) { return text_at(each, {"spec", "resources", "requests", "storage"}, "0"); };
  if (compare_quantities(size(claim), size(old)) <= 0) return;
  const std::string class_name = text_at(claim, {"spec", "storageClassName"});
  const ObjectPtr found = class_name.empty() ? nullptr : context_.store.cached("/registry/storageclasses/" + class_name);
  if (found && runtime::bool_at(found->value(), {"allowVolumeExpansion"})) return;
  throw forbidden("", "persistentvolumeclaims", text_at(claim, {"metadata", "name"}),
                  "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize");
}

}  // namespace skidpad::fakes::kube_apiserver
