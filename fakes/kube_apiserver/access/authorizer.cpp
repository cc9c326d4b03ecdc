#include "fakes/kube_apiserver/access/authorizer.hpp"

#include "fakes/kube_apiserver/api/api_error.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::list_at;
using runtime::text_at;

constexpr const char* cluster_roles = "/registry/clusterroles/";
constexpr const char* cluster_role_bindings = "/registry/clusterrolebindings/";
constexpr const char* namespaced_roles = "/registry/roles/";
constexpr const char* role_bindings = "/registry/rolebindings/";
constexpr std::size_t by_roles_max = 8192;

std::vector<std::string> texts(const Json& rule, const char* key) {
  std::vector<std::string> values;
  for (const Json& value : list_at(rule, {key})) values.push_back(value.get<std::string>());
  return values;
}

bool contains(const std::vector<std::string>& values, std::string_view wanted) { return std::find(values.begin(), values.end(), wanted) != values.end(); }

}  // namespace

bool Authorizer::Rule::matches(const Attributes& attributes) const {
  if (!contains(verbs, "*") && !contains(verbs, attributes.verb)) return false;
  if (attributes.resource.empty()) {
    for (const std::string& path : paths) {
      if (path == "*" || path == attributes.path) return true;
      if (path.size() > 1 && path.back() == '*' && attributes.path.compare(0, path.size() - 1, path, 0, path.size() - 1) == 0) return true;
    }
    return false;
  }
  if (!contains(groups, "*") && !contains(groups, attributes.group)) return false;
  if (!names.empty() && !contains(names, attributes.name)) return false;
  const std::string whole = attributes.subresource.empty() ? attributes.resource : attributes.resource + "/" + attributes.subresource;
  return contains(resources, "*") || contains(resources, whole) || (!attributes.subresource.empty() && contains(resources, "*/" + attributes.subresource));
}

std::vector<Authorizer::Rule> Authorizer::rules_of(const Json& role) {
  std::vector<Rule> rules;
  for (const Json& rule : list_at(role, {"rules"})) {
    rules.push_back({texts(rule, "verbs"), texts(rule, "apiGroups"), texts(rule, "resources"), texts(rule, "resourceNames"), texts(rule, "nonResourceURLs")});
  }
  return rules;
}

void Authorizer::compile_if_changed() {
  std::uint64_t version = 0;
  for (const char* prefix : {cluster_roles, cluster_role_bindings, namespaced_roles, role_bindings}) version += store_.stream(prefix).end_position();
  if (version == compiled_at_) return;
  compiled_at_ = version;
  roles_.clear();
  grants_.clear();
  by_roles_.clear();
  store_.visit(cluster_roles, [&](const ObjectPtr& role) { roles_["ClusterRole/" + std::string(role->name())] = rules_of(role->value()); });
  store_.visit(namespaced_roles, [&](const ObjectPtr& role) {
    roles_["Role/" + std::string(role->object_namespace()) + "/" + std::string(role->name())] = rules_of(role->value());
  });
  std::size_t bindings = 0;
  const auto add_binding = [&](const ObjectPtr& object, bool cluster) {
    const Json& binding = object->value();
    const std::string where = cluster ? "" : std::string(object->object_namespace());
    const std::string kind = text_at(binding, {"roleRef", "kind"});
    const std::string name = text_at(binding, {"roleRef", "name"});
    Grant grant;
    grant.binding = bindings++;
    grant.object_namespace = where;
    grant.role = kind == "Role" ? "Role/" + where + "/" + name : "ClusterRole/" + name;
    const std::string shown = cluster ? std::string(object->name()) : std::string(object->name()) + "/" + where;
    for (const Json& subject : list_at(binding, {"subjects"})) {
      const std::string type = text_at(subject, {"kind"});
      const std::string who = text_at(subject, {"name"});
      std::string key;
      std::string described = type + " \"" + who + "\"";
      if (type == "ServiceAccount") {
        key = "U:system:serviceaccount:" + text_at(subject, {"namespace"}, where) + ":" + who;
        described = type + " \"" + who + "/" + text_at(subject, {"namespace"}, where) + "\"";
      } else {
        key = (type == "User" ? "U:" : "G:") + who;
      }
      grant.reason = std::string("RBAC: allowed by ") + (cluster ? "ClusterRoleBinding" : "RoleBinding") + " \"" + shown + "\" of " + kind + " \"" + name + "\" to " + described;
      grants_[key].push_back(grant);
    }
  };
  store_.visit(cluster_role_bindings, [&](const ObjectPtr& object) { add_binding(object, true); });
  store_.visit(role_bindings, [&](const ObjectPtr& object) { add_binding(object, false); });
}

std::vector<const Authorizer::Grant*> Authorizer::grants_of(const User& user) const {
  std::vector<const Grant*> found;
  const auto add = [&](const std::string& key) {
    const auto grants = grants_.find(key);
    if (grants == grants_.end()) return;
    for (const Grant& grant : grants->second) found.push_back(&grant);
  };
  add("U:" + user.name);
  for (const std::string& group : user.groups) add("G:" + group);
  return found;
}

Decision Authorizer::decide(const Attributes& attributes) {
  if (modes_.always_allow || attributes.user.in_group("system:masters")) return {true, ""};
  compile_if_changed();
  std::string denial;  // of the authorisers before RBAC, which gives no reasons
  if (const auto node = modes_.node ? node_of_user(attributes.user) : std::nullopt) {
    Decision decision = decide_for_node(*node, attributes);
    if (decision.allowed) return decision;
    denial = std::move(decision.reason);
  }
  const auto refuse = [&](const std::string& by_roles) {  // the reasons of all who were asked
    return Decision(false, denial + (denial.empty() || by_roles.empty() ? "" : ", ") + by_roles);
  };
  std::string key;
  key.reserve(256);
  key += attributes.user.name;
  for (const std::string& group : attributes.user.groups) key.append(1, '\1').append(group);
  for (const std::string* part : {&attributes.verb, &attributes.group, &attributes.resource, &attributes.subresource, &attributes.object_namespace,
                                  &attributes.name, &attributes.path}) {
    key.append(1, '\2').append(*part);
  }
  if (const auto known = by_roles_.find(key); known != by_roles_.end()) return known->second.allowed ? known->second : refuse(known->second.reason);
  if (by_roles_.size() >= by_roles_max) by_roles_.clear();
  std::string reason;
  bool allowed = false;
  if (modes_.rbac) {
    for (const Grant* grant : grants_of(attributes.user)) {
      if (!grant->object_namespace.empty() && (attributes.resource.empty() || grant->object_namespace != attributes.object_namespace)) continue;
      const auto role = roles_.find(grant->role);
      if (role == roles_.end()) continue;
      for (const Rule& rule : role->second) {
        if (!rule.matches(attributes)) continue;
        allowed = true;
        reason = grant->reason;
        break;
      }
      if (allowed) break;
    }
  }
  if (allowed) return by_roles_.try_emplace(std::move(key), true, reason).first->second;
  const std::string missing = modes_.rbac ? missing_roles(attributes.user, attributes.resource.empty() ? "" : attributes.object_namespace) : "";
  return refuse(by_roles_.try_emplace(std::move(key), false, missing.empty() ? "" : "RBAC: " + missing).first->second.reason);
}

std::vector<Json> Authorizer::rules_for(const User& user, const std::string& object_namespace) {
  compile_if_changed();
  std::vector<Json> rules;
  std::vector<const Grant*> grants;
  std::set<std::size_t> known;
  for (const Grant* grant : grants_of(user)) {
    const bool applies = grant->object_namespace.empty() || grant->object_namespace == object_namespace;
    if (applies && known.insert(grant->binding).second) grants.push_back(grant);
  }
  std::stable_partition(grants.begin(), grants.end(), [](const Grant* grant) { return grant->object_namespace.empty(); });  // the cluster's come first
  for (const Grant* grant : grants) {
    const auto role = roles_.find(grant->role);
    if (role == roles_.end()) continue;
    for (const Rule& rule : role->second) {
      Json shown = {{"verbs", rule.verbs}};
      if (!rule.paths.empty()) {
        shown["nonResourceURLs"] = rule.paths;
      } else {
        shown["apiGroups"] = rule.groups;
        shown["resources"] = rule.resources;
        if (!rule.names.empty()) shown["resourceNames"] = rule.names;
      }
      rules.push_back(std::move(shown));
    }
  }
  return rules;
}

std::string Authorizer::missing_roles(const User& user, const std::string& object_namespace) {
  compile_if_changed();
  std::vector<std::string> missing;
  for (const Grant* grant : grants_of(user)) {
    const bool applies = grant->object_namespace.empty() || grant->object_namespace == object_namespace;
    if (!applies || roles_.contains(grant->role)) continue;
    const char* kind = grant->role.compare(0, 5, "Role/") == 0 ? "role" : "clusterrole";
    const std::string text = std::string(kind) + ".rbac.authorization.k8s.io " + in_quotes(grant->role.substr(grant->role.rfind('/') + 1)) + " not found";
    if (!contains(missing, text)) missing.push_back(text);
  }
  return missing.size() > 1 ? "[" + runtime::joined(missing, ", ") + "]" : runtime::joined(missing);
}

std::string denial_text(const Attributes& attributes, const std::string& reason) {
  const std::string who = "User \"" + attributes.user.name + "\" cannot ";
  const std::string why = reason.empty() ? "" : ": " + reason;
  if (attributes.resource.empty()) return who + attributes.verb + " path \"" + attributes.path + "\"" + why;
  const std::string resource = attributes.subresource.empty() ? attributes.resource : attributes.resource + "/" + attributes.subresource;
  const std::string where =
      attributes.object_namespace.empty() ? " at the cluster scope" : " in the namespace \"" + attributes.object_namespace + "\"";
  return who + attributes.verb + " resource \"" + resource + "\" in API group \"" + attributes.group + "\"" + where + why;
}

}  // namespace skidpad::fakes::kube_apiserver
