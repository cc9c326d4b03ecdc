#include "fakes/kube_apiserver/api/strategy.hpp"

#include "fakes/kube_apiserver/api/gated_fields.hpp"
#include "fakes/kube_apiserver/api/service_fields.hpp"
#include "fakes/kube_apiserver/crd/custom_definition.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;

Rules rules_by_name(const Resource& resource) {
  Rules rules;
  const std::string name = resource.group_resource();
  const auto is_one_of = [&](std::initializer_list<std::string_view> names) { return std::find(names.begin(), names.end(), name) != names.end(); };
  rules.unconditional_update =
      !is_one_of({"runtimeclasses.node.k8s.io", "poddisruptionbudgets.policy", "csidrivers.storage.k8s.io", "csistoragecapacities.storage.k8s.io",
                  "volumeattachments.storage.k8s.io", "csinodes.storage.k8s.io", "leases.coordination.k8s.io",
                  "validatingadmissionpolicies.admissionregistration.k8s.io", "validatingadmissionpolicybindings.admissionregistration.k8s.io",
                  "mutatingwebhookconfigurations.admissionregistration.k8s.io", "validatingwebhookconfigurations.admissionregistration.k8s.io",
                  "customresourcedefinitions.apiextensions.k8s.io", "apiservices.apiregistration.k8s.io"});
  rules.create_on_update = is_one_of({"runtimeclasses.node.k8s.io", "rolebindings.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io",
                                      "roles.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io", "leases.coordination.k8s.io",
                                      "limitranges", "events", "events.events.k8s.io", "services", "endpoints"});
  rules.returns_deleted = is_one_of({"csidrivers.storage.k8s.io", "storageclasses.storage.k8s.io", "volumeattachments.storage.k8s.io",
                                     "csinodes.storage.k8s.io", "volumeattributesclasses.storage.k8s.io", "deviceclasses.resource.k8s.io",
                                     "resourceclaims.resource.k8s.io", "resourceclaimtemplates.resource.k8s.io", "resourceslices.resource.k8s.io",
                                     "resourcequotas", "persistentvolumes", "serviceaccounts", "persistentvolumeclaims",
                                     "namespaces", "pods", "services", "podtemplates"});
  rules.status = resource.subresource("status") != nullptr;
  rules.generation = is_one_of({"priorityclasses.scheduling.k8s.io", "ingressclasses.networking.k8s.io", "networkpolicies.networking.k8s.io",
                                "ingresses.networking.k8s.io", "endpointslices.discovery.k8s.io", "poddisruptionbudgets.policy", "daemonsets.apps",
                                "statefulsets.apps", "deployments.apps", "replicasets.apps", "jobs.batch", "cronjobs.batch", "podtemplates",
                                "replicationcontrollers", "mutatingwebhookconfigurations.admissionregistration.k8s.io",
                                "validatingwebhookconfigurations.admissionregistration.k8s.io", "customresourcedefinitions.apiextensions.k8s.io",
                                "validatingadmissionpolicies.admissionregistration.k8s.io", "flowschemas.flowcontrol.apiserver.k8s.io",
                                "deviceclasses.resource.k8s.io", "resourceslices.resource.k8s.io",
                                "validatingadmissionpolicybindings.admissionregistration.k8s.io",
                                "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io"});
  rules.orphans_by_default = is_one_of({"jobs.batch", "replicationcontrollers"});
  rules.status_spares_metadata = is_one_of({"apiservices.apiregistration.k8s.io",
                                            "flowschemas.flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
                                            "volumeattachments.storage.k8s.io", "validatingadmissionpolicies.admissionregistration.k8s.io"});
  if (resource.custom) {
    rules.unconditional_update = false;
    rules.generation = true;
  }
  return rules;
}

/// The parts of an object that its generation counts changes of.
Json generation_view(const Json& object, const Resource& resource) {
  if (!resource.custom && object.contains("spec")) return object.at("spec");
  Json view = object;
  view.erase("kind");
  view.erase("apiVersion");
  if (resource.custom && rules_of(resource).status) view.erase("status");
  const Json labels = find(object, {"metadata", "labels"});
  view["metadata"] = resource.kind == "EndpointSlice" ? labels : Json();
  return view;
}

bool generation_changes(const Json& object, const Json& old, const Resource& resource) {
  // A rollback takes annotations along, so they count for Deployments.
  if (resource.kind == "Deployment" && !resource.custom && find(object, {"metadata", "annotations"}) != find(old, {"metadata", "annotations"})) return true;
  if (!resource.custom && object.contains("spec") && old.contains("spec")) return object.at("spec") != old.at("spec");
  return generation_view(object, resource) != generation_view(old, resource);
}

void add_unless_there(Json& list, const char* value) {
  if (!list.is_array()) list = Json::array();
  if (std::find(list.begin(), list.end(), value) == list.end()) list.push_back(value);
}

/// Labels that a client gave its pods stay, and are refused by validation if they contradict.
void prepare_job(Json& job) {
  Json& spec = job["spec"];
  const std::string uid = text_at(job, {"metadata", "uid"});
  if (!runtime::bool_at(spec, {"manualSelector"})) {
    Json generated = {{"batch.kubernetes.io/controller-uid", uid}, {"batch.kubernetes.io/job-name", text_at(job, {"metadata", "name"})}, {"controller-uid", uid}, {"job-name", text_at(job, {"metadata", "name"})}};
    if (const Json& given = find(spec, {"template", "metadata", "labels"}); given.is_object()) generated.update(given);
    spec["template"]["metadata"]["labels"] = std::move(generated);
    if (spec["selector"].is_null()) spec["selector"] = Json::object();
    Json& matched = spec["selector"]["matchLabels"];
    if (!matched.contains("batch.kubernetes.io/controller-uid")) matched["batch.kubernetes.io/controller-uid"] = uid;
  }
}

/// The labels that a term of pod affinity names are taken from the pod, and join the term's selector.
void complete_selector(Json& term, const Json& labels) {
  const std::pair<const char*, const char*> lists[] = {{"matchLabelKeys", "In"}, {"mismatchLabelKeys", "NotIn"}};
  if (!find(term, {"labelSelector"}).is_object()) return;
  for (const auto& [list, operation] : lists) {
    for (const Json& key : runtime::list_at(term, {list})) {
      const Json& value = find(labels, {key.get<std::string>()});
      if (value.is_string()) term["labelSelector"]["matchExpressions"].push_back({{"key", key}, {"operator", operation}, {"values", Json::array({value})}});
    }
  }
}

void complete_affinity(Json& pod) {
  const Json labels = find(pod, {"metadata", "labels"});
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    if (!find(pod, {"spec", "affinity", kind}).is_object()) continue;
    Json& affinity = pod["spec"]["affinity"][kind];
    if (const auto preferred = affinity.find("preferredDuringSchedulingIgnoredDuringExecution"); preferred != affinity.end()) {
      for (Json& each : *preferred) complete_selector(each["podAffinityTerm"], labels);
    }
    if (const auto required = affinity.find("requiredDuringSchedulingIgnoredDuringExecution"); required != affinity.end()) {
      for (Json& each : *required) complete_selector(each, labels);
    }
  }
}

void prepare_certificate_request(Json& request, const User& user) {
  Json& spec = request["spec"];
  spec["username"] = user.name;
  spec.erase("uid");
  if (!user.uid.empty()) spec["uid"] = user.uid;
  spec["groups"] = user.groups;
  spec.erase("extra");
  if (!user.extra.empty()) spec["extra"] = user.extra;
}

/// What a claim is filled from stands in two fields. The older one takes only claims and snapshots: other sources there are passed over.
void settle_data_source(Json& spec, const Json& old) {
  const bool filled_before = find(old, {"dataSource"}).is_object() || find(old, {"dataSourceRef"}).is_object();
  if (!text_at(spec, {"dataSourceRef", "namespace"}).empty() && !find(old, {"dataSourceRef"}).is_object()) spec.erase("dataSourceRef");
  const Json source = find(spec, {"dataSource"});
  const Json reference = find(spec, {"dataSourceRef"});
  const auto copied = [](const Json& from) { return Json{{"apiGroup", find(from, {"apiGroup"})}, {"kind", text_at(from, {"kind"})}, {"name", text_at(from, {"name"})}}; };
  if (source.is_object() && !reference.is_object()) {
    const std::string kind = text_at(source, {"kind"}), group = text_at(source, {"apiGroup"});
    const bool known = (kind == "PersistentVolumeClaim" && group.empty()) || (kind == "VolumeSnapshot" && group == "snapshot.storage.k8s.io");
    if (known || filled_before) {
      spec["dataSourceRef"] = copied(source);
    } else {
      spec.erase("dataSource");
    }
  } else if (reference.is_object() && !source.is_object() && text_at(reference, {"namespace"}).empty()) {
    spec["dataSource"] = copied(reference);
  }
}

/// Only the older version of EndpointSlices could write it.
void drop_old_topology(Json& slice) {
  if (!slice.contains("endpoints")) return;
  for (Json& endpoint : slice["endpoints"]) endpoint.erase("deprecatedTopology");
}

/// The empty status of the kind, as Go writes it.
Json empty_status(const Resource& resource) {
  Json shell = {{"status", Json::object()}};
  const Field* field = resource.type == nullptr ? nullptr : resource.type->field("status");
  if (field == nullptr) return Json::object();
  Json status = Json::object();
  canonicalise(status, *field->type, nullptr);
  return status;
}

/// As they were, unless some came or went, which the validation refuses.
void keep_conditions(Json& object, const Json& old, std::string_view type) {
  std::vector<const Json*> before;
  for (const Json& each : runtime::list_at(old, {"status", "conditions"})) {
    if (text_at(each, {"type"}) == type) before.push_back(&each);
  }
  std::vector<Json*> now;
  if (!runtime::list_at(object, {"status", "conditions"}).empty()) {
    for (Json& each : object["status"]["conditions"]) {
      if (text_at(each, {"type"}) == type) now.push_back(&each);
    }
  }
  for (std::size_t i = 0; i < now.size() && now.size() == before.size(); ++i) *now[i] = *before[i];
}

}  // namespace

bool User::in_group(std::string_view group) const { return std::find(groups.begin(), groups.end(), group) != groups.end(); }

const Rules& rules_of(const Resource& resource) {
  if (resource.custom) {
    static const Rules with_status{.unconditional_update = false, .status = true, .generation = true};
    static const Rules without{.unconditional_update = false, .status = false, .generation = true};
    return resource.subresource("status") != nullptr ? with_status : without;
  }
  static const std::map<std::string, Rules> table = [] {
    std::map<std::string, Rules> made;
    for (const Resource& each : built_in_resources()) made.emplace(each.group_resource(), rules_by_name(each));
    return made;
  }();
  return table.at(resource.group_resource());
}

void prepare_for_create(Json& object, const Resource& resource, const User& user) {
  drop_gated_fields(object, resource);
  const Rules& rules = rules_of(resource);
  Json& metadata = object["metadata"];
  const std::string given_quality = text_at(object, {"status", "qosClass"});  // the one part of a pod's status that counts
  if (rules.generation) metadata["generation"] = 1;
  if (rules.status && resource.custom) {
    object.erase("status");
  } else if (rules.status && resource.kind != "Node" && resource.kind != "Namespace") {
    object["status"] = empty_status(resource);
  }
  const std::string& kind = resource.kind;
  if (kind == "HorizontalPodAutoscaler" && metadata.contains("annotations") && metadata["annotations"].is_object()) {  // the older version keeps parts of the status there
    for (const char* key : {"current-metrics", "conditions"}) metadata["annotations"].erase(std::string("autoscaling.alpha.kubernetes.io/") + key);
    if (metadata["annotations"].empty()) metadata.erase("annotations");
  }
  if (resource.group.empty()) {
    if (kind == "Pod") {
      if (runtime::integer_at(object, {"spec", "terminationGracePeriodSeconds"}) < 0) object["spec"]["terminationGracePeriodSeconds"] = 1;
      complete_affinity(object);
      object["status"] = {{"phase", "Pending"}, {"qosClass", given_quality.empty() ? qos_class(object["spec"]) : given_quality}};
      if (!runtime::list_at(object, {"spec", "schedulingGates"}).empty()) {
        object["status"]["conditions"] = Json::array({{{"type", "PodScheduled"}, {"status", "False"}, {"lastProbeTime", nullptr}, {"lastTransitionTime", nullptr},
                                                       {"reason", "SchedulingGated"}, {"message", "Scheduling is blocked due to non-empty scheduling gates"}}});
      }
    }
    if (kind == "Namespace") {
      object["status"] = {{"phase", "Active"}};
      add_unless_there(object["spec"]["finalizers"], "kubernetes");
    }
    if (kind == "Node") {
      bool tainted = false;
      for (const Json& taint : runtime::list_at(object, {"spec", "taints"})) tainted |= text_at(taint, {"key"}) == "node.kubernetes.io/not-ready" && text_at(taint, {"effect"}) == "NoSchedule";
      if (!tainted) object["spec"]["taints"].push_back({{"key", "node.kubernetes.io/not-ready"}, {"effect", "NoSchedule"}});
    }
    if (kind == "PersistentVolumeClaim") {
      object["status"] = {{"phase", "Pending"}};
      settle_data_source(object["spec"], Json());
      add_unless_there(metadata["finalizers"], "kubernetes.io/pvc-protection");
    }
    if (kind == "PersistentVolume") {
      object["status"] = {{"phase", "Pending"}};
      add_unless_there(metadata["finalizers"], "kubernetes.io/pv-protection");
    }
  } else if (kind == "DaemonSet") {
    const std::int64_t given = std::strtoll(text_at(metadata, {"annotations", template_generation}).c_str(), nullptr, 10);
    metadata["annotations"][template_generation] = std::to_string(std::max<std::int64_t>(given, 1));
  } else if (kind == "Job") {
    prepare_job(object);
  } else if (kind == "CertificateSigningRequest") {
    prepare_certificate_request(object, user);
  } else if (kind == "EndpointSlice") {
    drop_old_topology(object);
  }
  normalise(object, resource);
}

void stamp_times(Json& object, const Json& old, const Resource& resource, const std::string& now) {
  if (resource.kind == "Pod" && resource.group.empty() && old.is_null()) {
    if (object["status"].contains("conditions")) {
      for (Json& condition : object["status"]["conditions"]) condition["lastTransitionTime"] = now;
    }
  }
  if (resource.kind == "PersistentVolume") {
    Json& status = object["status"];
    const Json& before = find(old, {"status", "lastPhaseTransitionTime"});
    const bool changed = text_at(status, {"phase"}) != text_at(old, {"status", "phase"});
    const bool given = !find(status, {"lastPhaseTransitionTime"}).is_null();
    if (changed && (!given || status["lastPhaseTransitionTime"] == before)) status["lastPhaseTransitionTime"] = now;
    if (!changed && !given && !before.is_null()) status["lastPhaseTransitionTime"] = before;
  }
  if (resource.kind == "CertificateSigningRequest" && object.contains("status") && object["status"].contains("conditions")) {
    for (Json& condition : object["status"]["conditions"]) {
      if (find(condition, {"lastUpdateTime"}).is_null()) condition["lastUpdateTime"] = now;
      if (!find(condition, {"lastTransitionTime"}).is_null()) continue;
      condition["lastTransitionTime"] = now;
      for (const Json& each : runtime::list_at(old, {"status", "conditions"})) {
        const bool same = find(each, {"type"}) == find(condition, {"type"}) && find(each, {"status"}) == find(condition, {"status"});
        if (same && !find(each, {"lastTransitionTime"}).is_null()) condition["lastTransitionTime"] = each.at("lastTransitionTime");
      }
    }
  }
}

void prepare_for_update(Json& object, const Json& old, const Resource& resource, std::string_view subresource) {
  drop_gated_fields(object, resource);
  const Rules& rules = rules_of(resource);
  Json& metadata = object["metadata"];
  const Json& old_metadata = old.at("metadata");
  const auto keep = [](Json& target, const Json& source, const char* key) {
    const auto found = source.find(key);
    if (found == source.end()) {
      target.erase(key);
    } else {
      target[key] = *found;
    }
  };
  for (const char* key : {"creationTimestamp", "generation", "deletionTimestamp", "deletionGracePeriodSeconds"}) keep(metadata, old_metadata, key);
  metadata.erase("selfLink");
  if (text_at(metadata, {"uid"}).empty()) keep(metadata, old_metadata, "uid");
  const std::string& kind = resource.kind;
  if (subresource == "status" || subresource == "approval") {
    if (resource.custom) {
      Json status = object.contains("status") ? object["status"] : Json();
      const Json version = metadata["resourceVersion"];
      object = old;
      object["metadata"]["resourceVersion"] = version;
      if (status.is_null()) {
        object.erase("status");
      } else {
        object["status"] = std::move(status);
      }
      return;
    }
    keep(object, old, "spec");
    if (kind == "Deployment") keep(metadata, old_metadata, "labels");
    if (kind == "DaemonSet") metadata["annotations"][template_generation] = text_at(old_metadata, {"annotations", template_generation}, "1");
    if (rules.status_spares_metadata) {
      for (const char* key : {"labels", "annotations", "finalizers", "ownerReferences"}) keep(metadata, old_metadata, key);
    }
    if (kind == "Pod") {
      keep(metadata, old_metadata, "ownerReferences");
      if (text_at(object, {"status", "qosClass"}).empty()) object["status"]["qosClass"] = old.value("status", Json::object()).value("qosClass", qos_class(old.at("spec")));
    }
    if (kind == "CertificateSigningRequest" && subresource == "status") {
      for (const char* type : {"Approved", "Denied"}) keep_conditions(object, old, type);  // which only an approval may touch
    }
    if (kind == "CertificateSigningRequest" && subresource == "approval") {
      const std::string certificate = text_at(old, {"status", "certificate"});
      object["status"].erase("certificate");
      if (!certificate.empty()) object["status"]["certificate"] = certificate;
    }
    normalise(object, resource);
    return;
  }
  if (subresource == "finalize") {
    keep(object, old, "status");
    return;
  }
  if (subresource == "ephemeralcontainers") {
    const Json added = find(object, {"spec", "ephemeralContainers"});
    object["spec"] = old.at("spec");
    object["spec"].erase("ephemeralContainers");
    if (added.is_array()) object["spec"]["ephemeralContainers"] = added;
    keep(object, old, "status");
    return;
  }
  if (rules.status) keep(object, old, "status");
  if (resource.group.empty()) {
    if (kind == "PersistentVolumeClaim") settle_data_source(object["spec"], old.at("spec"));
    if (kind == "Namespace") keep(object["spec"], old.value("spec", Json::object()), "finalizers");
    if (kind == "Pod" && runtime::integer_at(object, {"spec", "terminationGracePeriodSeconds"}) < 0) object["spec"]["terminationGracePeriodSeconds"] = 1;
    if (kind == "Service") {
      settle_service_fields(object["spec"], old.at("spec"));
      if (text_at(object, {"spec", "type"}) != "LoadBalancer") object["status"]["loadBalancer"] = Json::object();
    }
  }
  if (kind == "CertificateSigningRequest") keep(object, old, "spec");
  if (kind == "DaemonSet") {
    std::int64_t generation = std::strtoll(text_at(old_metadata, {"annotations", template_generation}, "1").c_str(), nullptr, 10);
    if (find(old, {"spec", "template"}) != find(object, {"spec", "template"})) ++generation;
    metadata["annotations"][template_generation] = std::to_string(generation);
  }
  if (kind == "EndpointSlice" && find(object, {"endpoints"}) != find(old, {"endpoints"})) drop_old_topology(object);
  if (kind == "CSIDriver" && find(object, {"spec"}) != find(old, {"spec"})) metadata["generation"] = runtime::integer_at(old_metadata, {"generation"}) + 1;  // new ones have none
  normalise(object, resource);
  if (rules.generation && resource.kind != "PriorityClass" && generation_changes(object, old, resource)) {
    metadata["generation"] = runtime::integer_at(old_metadata, {"generation"}) + 1;
  }
}

void normalise(Json& object, const Resource& resource) {
  if (!resource.group.empty()) return;
  if (resource.kind == "ServiceAccount" && object.contains("secrets")) {
    for (Json& secret : object["secrets"]) {
      const std::string name = text_at(secret, {"name"});
      secret = name.empty() ? Json::object() : Json{{"name", name}};
    }
  }
  if (resource.kind == "Node" && object.contains("spec")) object["spec"].erase("configSource");
  if (resource.kind == "Secret") {
    const auto texts = object.find("stringData");
    if (texts == object.end()) return;
    if (texts->is_object()) {
      for (const auto& [key, value] : texts->items()) object["data"][key] = runtime::base64_encode(value.get<std::string>());
    }
    object.erase("stringData");
  } else if (resource.kind == "Pod") {
    Json& status = object["status"];
    const std::string address = text_at(status, {"podIP"});
    const std::string first = runtime::list_at(status, {"podIPs"}).empty() ? "" : text_at(status["podIPs"][0], {"ip"});
    if (!address.empty() && first != address) status["podIPs"] = Json::array({{{"ip", address}}});
    if (address.empty() && status.contains("podIPs") && !status["podIPs"].empty()) status["podIP"] = status["podIPs"][0].value("ip", "");
    const std::string host = text_at(status, {"hostIP"});
    if (!host.empty() && !status.contains("hostIPs")) status["hostIPs"] = Json::array({{{"ip", host}}});
  }
}

}  // namespace skidpad::fakes::kube_apiserver
