// What a node may do: only with what belongs to it or to the pods that run on it. How much of its own objects it may change is for
// admission (server/node_restriction.cpp).
#include "fakes/kube_apiserver/access/authorizer.hpp"
#include "fakes/kube_apiserver/access/bootstrap_policy.hpp"
#include "fakes/kube_apiserver/api/api_error.hpp"
#include "harness/client/kubernetes/pod_references.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;

constexpr std::string_view node_user = "system:node:";

Decision no(const std::string& reason) { return {false, reason}; }

/// True if the selector holds `field=value` for certain.
bool selects(const std::string& selector, const std::string& field, const std::string& value) {
  const std::string padded = "," + selector + ",";
  return padded.find("," + field + "=" + value + ",") != std::string::npos ||
         padded.find("," + field + "==" + value + ",") != std::string::npos;
}

bool runs_on(const Json& pod, const std::string& node) { return text_at(pod, {"spec", "nodeName"}) == node; }
bool is_mirror(const Json& pod) { return find(pod, {"metadata", "annotations", "kubernetes.io/config.mirror"}).is_string(); }

/// Whether a pod on the node names the object; a node's own mirror pods give it nothing.
bool is_named_on(const Store& store, const std::string& node, const std::string& object_namespace,
                 const std::function<bool(const Json& pod)>& names) {
  bool named = false;
  const auto look = [&](const ObjectPtr& each) {
    const Json& pod = each->value();
    named = named || (runs_on(pod, node) && !is_mirror(pod) && names(pod));
  };
  const std::string prefix = "/registry/pods/" + object_namespace + "/";
  if (store.is_large()) std::ranges::for_each(store.pods_on(node, prefix), look);
  else store.visit(prefix, look);
  return named;
}

bool uses_claim(const Store& store, const std::string& node, const std::string& object_namespace, const std::string& name) {
  return is_named_on(store, node, object_namespace, [&](const Json& pod) { return client::references_of(pod).claims.contains(name); });
}

/// A volume's secrets go with its claim.
bool uses_secret_of_volume(const Store& store, const std::string& node, const std::string& object_namespace, const std::string& name) {
  bool used = false;
  store.visit("/registry/persistentvolumes/", [&](const ObjectPtr& each) {
    const Json& spec = find(each->value(), {"spec"});
    const std::string claim_namespace = text_at(spec, {"claimRef", "namespace"});
    if (used || claim_namespace.empty()) return;
    for (const auto& [kind, source] : spec.items()) {
      for (const char* reference : {"secretRef", "nodeStageSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef"}) {
        const Json& secret = find(source, {reference});
        if (text_at(secret, {"name"}) != name || text_at(secret, {"namespace"}, claim_namespace) != object_namespace) continue;
        used = uses_claim(store, node, claim_namespace, text_at(spec, {"claimRef", "name"}));
      }
    }
  });
  return used;
}

}  // namespace

std::optional<std::string> node_of_user(const User& user) {
  if (!user.in_group("system:nodes") || user.name.compare(0, node_user.size(), node_user) != 0) return std::nullopt;
  return user.name.substr(node_user.size());
}

bool Authorizer::belongs_to_node(const std::string& node, const Attributes& attributes) const {
  const std::string& resource = attributes.resource;
  const std::string& where = attributes.object_namespace;
  const std::string& name = attributes.name;
  if (resource == "pods") {
    const ObjectPtr pod = store_.cached("/registry/pods/" + where + "/" + name);
    return pod && runs_on(pod->value(), node);
  }
  if (resource == "volumeattachments" || resource == "resourceslices") {
    const ObjectPtr of_node = store_.cached("/registry/" + resource + "/" + name);
    return of_node && runs_on(of_node->value(), node);
  }
  if (resource == "resourceclaims") return false;  // pods name none here: gated_fields.hpp
  if (resource == "persistentvolumes") {
    const ObjectPtr volume = store_.cached("/registry/persistentvolumes/" + name);
    if (!volume) return false;
    const Json& claim = find(volume->value(), {"spec", "claimRef"});
    return claim.is_object() && uses_claim(store_, node, text_at(claim, {"namespace"}), text_at(claim, {"name"}));
  }
  if (resource == "persistentvolumeclaims") return uses_claim(store_, node, where, name);
  if (resource == "serviceaccounts") {
    return is_named_on(store_, node, where, [&](const Json& pod) { return text_at(pod, {"spec", "serviceAccountName"}) == name; });
  }
  if (resource == "configmaps") {
    return is_named_on(store_, node, where, [&](const Json& pod) { return client::references_of(pod).config_maps.contains(name); });
  }
  ASSERT(resource == "secrets");
  return is_named_on(store_, node, where, [&](const Json& pod) { return client::references_of(pod).secrets.contains(name); }) ||
         uses_secret_of_volume(store_, node, where, name);
}

Decision Authorizer::decide_for_node(const std::string& node, const Attributes& attributes) const {
  if (node.empty()) return no("unknown node for user " + in_quotes(attributes.user.name));
  const std::string& verb = attributes.verb;
  const std::string& sub = attributes.subresource;
  const std::string resource = attributes.group.empty() ? attributes.resource : attributes.resource + "." + attributes.group;
  const auto verb_is = [&](std::initializer_list<std::string_view> verbs) {
    return std::find(verbs.begin(), verbs.end(), verb) != verbs.end();
  };
  const auto resource_is = [&](std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), resource) != names.end();
  };
  const auto if_it_belongs = [&] {
    if (attributes.name.empty()) return no("No Object name found");
    return belongs_to_node(node, attributes) ? Decision(true, "") : no("no relationship found between node '" + node + "' and this object");
  };
  if (resource_is({"secrets", "configmaps"})) {
    if (!verb_is({"get", "list", "watch"})) return no("can only read resources of this type");
    if (!sub.empty()) return no("cannot read subresource");
    if (attributes.object_namespace.empty()) return no("can only read namespaced object of this type");
    return if_it_belongs();
  }
  if (resource == "persistentvolumeclaims" && sub == "status") {
    return verb_is({"update", "patch"}) ? if_it_belongs() : no("can only get/update/patch this type");
  }
  if (resource_is({"persistentvolumeclaims", "persistentvolumes", "volumeattachments.storage.k8s.io", "resourceclaims.resource.k8s.io"}) ||
      (resource == "pods" && sub.empty() && verb == "get")) {
    if (verb != "get") return no("can only get individual resources of this type");
    return sub.empty() ? if_it_belongs() : no("cannot get subresource");
  }
  if (resource == "serviceaccounts") {
    if (verb != "create" || attributes.name.empty()) return no("can only create tokens for individual service accounts");
    return sub == "token" ? if_it_belongs() : no("can only create token subresource of serviceaccount");
  }
  if (resource == "leases.coordination.k8s.io") {
    if (!verb_is({"get", "create", "update", "patch", "delete"})) return no("can only get, create, update, patch, or delete a node lease");
    if (attributes.object_namespace != "kube-node-lease") return no("can only access leases in the \"kube-node-lease\" system namespace");
    return verb == "create" || attributes.name == node ? Decision(true, "")
                                                       : no("can only access node lease with the same name as the requesting node");
  }
  if (resource == "csinodes.storage.k8s.io") {
    if (!verb_is({"get", "create", "update", "patch", "delete"})) return no("can only get, create, update, patch, or delete a CSINode");
    if (!sub.empty()) return no("cannot authorize CSINode subresources");
    return verb == "create" || attributes.name == node ? Decision(true, "")
                                                       : no("can only access CSINode with the same name as the requesting node");
  }
  if (resource == "resourceslices.resource.k8s.io") {
    if (!sub.empty()) return no("cannot authorize ResourceSlice subresources");
    if (verb == "create") return {true, ""};
    if (verb_is({"get", "update", "patch", "delete"})) return if_it_belongs();
    return selects(attributes.field_selector, "spec.nodeName", node) ? Decision(true, "")
                                                                     : no("can only list/watch/deletecollection resourceslices with nodeName field selector");
  }
  if (resource == "nodes") {
    if (sub == "status") return {verb_is({"update", "patch"}), ""};
    if (!sub.empty() || !verb_is({"get", "list", "watch"})) return {sub.empty() && verb_is({"create", "update", "patch"}), ""};
    if (attributes.name == node) return {true, ""};
    return no("node '" + node + "' cannot read " + (attributes.name.empty() ? "all nodes" : "'" + attributes.name + "'") +
              ", only its own Node object");
  }
  if (resource == "pods") {
    if (sub == "status") return {verb_is({"update", "patch"}), ""};
    if (sub == "eviction") return {verb == "create", ""};
    if (!sub.empty() || !verb_is({"list", "watch"})) return {sub.empty() && verb_is({"create", "delete"}), ""};
    if (selects(attributes.field_selector, "spec.nodeName", node)) return {true, ""};
    return attributes.name.empty() ? no("can only list/watch pods with spec.nodeName field selector") : if_it_belongs();
  }
  // What every cluster's role says, whether the role is there or not.
  static const std::vector<Rule> rules = [] {
    const std::vector<Json> policy = bootstrap_policy();
    const auto role = std::find_if(policy.begin(), policy.end(), [](const Json& object) {
      return text_at(object, {"kind"}) == "ClusterRole" && text_at(object, {"metadata", "name"}) == "system:node";
    });
    ASSERT(role != policy.end());
    return rules_of(*role);
  }();
  return {std::any_of(rules.begin(), rules.end(), [&](const Rule& rule) { return rule.matches(attributes); }), ""};
}

}  // namespace skidpad::fakes::kube_apiserver
