#include "fakes/kube_apiserver/server/node_restriction.hpp"

#include "harness/client/kubernetes/pod_references.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

bool is_in_domain(std::string_view prefix, std::string_view domain) {
  if (prefix == domain) return true;
  return prefix.size() > domain.size() && prefix.substr(prefix.size() - domain.size()) == domain &&
         prefix[prefix.size() - domain.size() - 1] == '.';
}

/// Labels of Kubernetes that steer pods, which no node may give itself.
bool is_barred_label(std::string_view label) {
  static const std::set<std::string_view> of_kubelets = {
      "kubernetes.io/hostname", "kubernetes.io/os", "kubernetes.io/arch", "beta.kubernetes.io/os", "beta.kubernetes.io/arch",
      "topology.kubernetes.io/zone", "topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/zone",
      "failure-domain.beta.kubernetes.io/region", "node.kubernetes.io/instance-type", "beta.kubernetes.io/instance-type"};
  const std::size_t slash = label.find('/');
  const std::string_view prefix = slash == std::string_view::npos ? "" : label.substr(0, slash);
  if (is_in_domain(prefix, "node-restriction.kubernetes.io")) return true;
  if (!is_in_domain(prefix, "kubernetes.io") && !is_in_domain(prefix, "k8s.io")) return false;
  return !of_kubelets.contains(label) && !is_in_domain(prefix, "kubelet.kubernetes.io") && !is_in_domain(prefix, "node.kubernetes.io");
}

/// Those of the barred labels that differ, in order, between commas.
std::string barred_changes(const Json& labels, const Json& old) {
  std::set<std::string> changed;
  for (const auto& [key, value] : labels.items()) {
    if (find(old, {key}) != value) changed.insert(key);
  }
  for (const auto& [key, value] : old.items()) {
    if (!labels.contains(key)) changed.insert(key);
  }
  std::string text;
  for (const std::string& label : changed) {
    if (is_barred_label(label)) text += (text.empty() ? "" : ", ") + label;
  }
  return text;
}

/// "" if the node may make this pod: a mirror of a static one, owned by the node, that names nothing else.
std::string problem_of_new_pod(const Json& pod, const std::string& node, const Json& node_object) {
  const std::string who = "node " + in_quotes(node);
  if (!find(pod, {"metadata", "annotations", "kubernetes.io/config.mirror"}).is_string()) {
    return "pod does not have \"kubernetes.io/config.mirror\" annotation, " + who + " can only create mirror pods";
  }
  if (text_at(pod, {"spec", "nodeName"}) != node) return who + " can only create pods with spec.nodeName set to itself";
  const Json& owners = list_at(pod, {"metadata", "ownerReferences"});
  if (owners.size() > 1) return who + " can only create pods with a single owner reference set to itself";
  const Json& owner = owners.empty() ? owners : owners[0];
  if (text_at(owner, {"apiVersion"}) != "v1" || text_at(owner, {"kind"}) != "Node" || text_at(owner, {"name"}) != node) {
    return who + " can only create pods with an owner reference set to itself";
  }
  if (!bool_at(owner, {"controller"})) return who + " can only create pods with a controller owner reference set to itself";
  if (bool_at(owner, {"blockOwnerDeletion"})) return who + " must not set blockOwnerDeletion on an owner reference";
  const std::string uid = text_at(node_object, {"metadata", "uid"});
  if (text_at(owner, {"uid"}) != uid) return "node " + node + " UID mismatch: expected " + text_at(owner, {"uid"}) + " got " + uid;
  const client::PodReferences references = client::references_of(pod);
  const auto names = [&](const char* what) { return who + " can not create pods that reference " + what; };
  if (!text_at(pod, {"spec", "serviceAccountName"}).empty()) return names("a service account");
  if (!references.secrets.empty()) return names("secrets");
  if (!references.config_maps.empty()) return names("configmaps");
  return references.claims.empty() ? "" : names("persistentvolumeclaims");
}

std::string problem_of_token(const Json& bound, const Json& pod, const std::string& node) {
  if (text_at(bound, {"apiVersion"}) != "v1" || text_at(bound, {"kind"}) != "Pod" || text_at(bound, {"name"}).empty()) {
    return "node requested token not bound to a pod";
  }
  const std::string uid = text_at(bound, {"uid"});
  if (uid.empty()) return "node requested token with a pod binding without a uid";
  if (uid != text_at(pod, {"metadata", "uid"})) {
    return "the UID in the bound object reference (" + uid +
           ") does not match the UID in record. The object might have been deleted and then recreated";
  }
  return text_at(pod, {"spec", "nodeName"}) == node ? "" : "node requested token bound to a pod scheduled on a different node";
}

/// What is left of a claim without the parts that its node reports.
Json beyond_node(Json claim) {
  for (const char* key : {"capacity", "conditions", "allocatedResources", "allocatedResourceStatuses"}) claim["status"].erase(key);
  for (const char* key : {"managedFields", "resourceVersion"}) claim["metadata"].erase(key);
  return claim;
}

}  // namespace

void restrict_node(ServerContext& context, const Request& request, Operation operation, const Json& object, const Json& old) {
  const auto node = context.options.node_restriction ? node_of_user(request.user) : std::nullopt;
  if (!node) return;
  const Resource& resource = *request.resource;
  const std::string& sub = request.info.subresource;
  const std::string name = text_at(operation == Operation::create && sub.empty() ? object : old, {"metadata", "name"}, request.info.name);
  const std::string who = "node " + in_quotes(*node);
  const auto refuse_if = [&](bool refused, const std::string& why) {
    if (refused) throw forbidden(resource.group, resource.plural, name, why);
  };
  const std::string id = resource.group_resource();
  refuse_if(node->empty(), "could not determine node from user " + in_quotes(request.user.name));
  if (id == "pods") {
    const bool own = text_at(old, {"spec", "nodeName"}) == *node;
    if (sub == "status") {
      refuse_if(!own, who + " can only update pod status for pods with spec.nodeName set to itself");
      refuse_if(list_at(object, {"metadata", "labels"}) != list_at(old, {"metadata", "labels"}),
                who + " cannot update labels through pod status");
    } else if (sub == "eviction") {
      refuse_if(!own, "node " + *node + " can only evict pods with spec.nodeName set to itself");
    } else if (operation == Operation::remove) {
      refuse_if(!own, who + " can only delete pods with spec.nodeName set to itself");
    } else {
      const ObjectPtr self = context.store.cached("/registry/minions/" + *node);
      const std::string problem = problem_of_new_pod(object, *node, self ? self->value() : Json());
      refuse_if(!problem.empty(), problem);
    }
  } else if (id == "nodes") {
    refuse_if(name != *node, who + " is not allowed to modify node " + in_quotes(name));
    if (operation == Operation::remove) return;
    const std::string labels = barred_changes(list_at(object, {"metadata", "labels"}), list_at(old, {"metadata", "labels"}));
    if (operation == Operation::create) {
      refuse_if(!labels.empty(), who + " is not allowed to set the following labels: " + labels);
    } else {
      refuse_if(list_at(object, {"spec", "taints"}) != list_at(old, {"spec", "taints"}), who + " is not allowed to modify taints");
      refuse_if(!labels.empty(), "is not allowed to modify labels: " + labels);
    }
  } else if (id == "persistentvolumeclaims") {
    refuse_if(sub != "status", "may only update PVC status");
    refuse_if(beyond_node(object) != beyond_node(old),
              who + " is not allowed to update fields other than status.quantity and status.conditions");
  } else if (id == "serviceaccounts" && sub == "token") {
    const Json& bound = find(object, {"spec", "boundObjectRef"});
    const ObjectPtr pod = context.store.cached("/registry/pods/" + request.info.object_namespace + "/" + text_at(bound, {"name"}));
    const std::string problem = problem_of_token(bound, pod ? pod->value() : Json(), *node);
    refuse_if(!problem.empty(), problem);
  } else if (id == "leases.coordination.k8s.io") {
    refuse_if(name != *node, "can only access node lease with the same name as the requesting node");
  } else if (id == "csinodes.storage.k8s.io") {
    refuse_if(name != *node, "can only access CSINode with the same name as the requesting node");
  } else if (id == "resourceslices.resource.k8s.io" && operation != Operation::update) {
    const bool removed = operation == Operation::remove;
    refuse_if(text_at(removed ? old : object, {"spec", "nodeName"}) != *node,
              std::string(removed ? "can only delete" : "can only create") + " ResourceSlice with the same NodeName as the requesting node");
  } else if (id == "certificatesigningrequests.certificates.k8s.io" && operation == Operation::create) {
    const std::string signer = text_at(object, {"spec", "signerName"});
    if (signer != "kubernetes.io/kubelet-serving" && signer != "kubernetes.io/kube-apiserver-client-kubelet") return;
    const auto facts = context.runtime.pki().read_request(runtime::base64_decoded(text_at(object, {"spec", "request"}), runtime::Base64::one_line).value_or(""));
    refuse_if(!facts || facts.value().common_name != request.user.name, "can only create a node CSR with CN=system:node:" + *node);
  }
}

}  // namespace skidpad::fakes::kube_apiserver
