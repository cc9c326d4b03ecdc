#include "harness/scenario/install/granted_writes.hpp"

#include "harness/client/kubernetes/object.hpp"
#include "harness/scenario/install/install_order.hpp"

namespace skidpad::scenario {
namespace {

std::string account_key_of(const Json& workload) {
  return client::make_key(client::namespace_of(workload),
                          runtime::text_at(pod_template_in(workload), {"spec", "serviceAccountName"}, "default"));
}

}  // namespace

void GrantedWrites::add(const Json& object) {
  const std::string kind = runtime::text_at(object, {"kind"});
  if (kind == "Role" || kind == "ClusterRole") rules_[client::key_of(object)] = runtime::list_at(object, {"rules"});
  if (kind != "RoleBinding" && kind != "ClusterRoleBinding") return;
  const std::string role = client::make_key(runtime::text_at(object, {"roleRef", "kind"}) == "Role" ? client::namespace_of(object) : "",
                                            runtime::text_at(object, {"roleRef", "name"}));
  for (const Json& subject : runtime::list_at(object, {"subjects"})) {
    roles_.emplace(
        client::make_key(runtime::text_at(subject, {"namespace"}, client::namespace_of(object)), runtime::text_at(subject, {"name"})),
        role);
  }
}

bool GrantedWrites::has_role(const Json& workload) const { return roles_.contains(account_key_of(workload)); }

bool GrantedWrites::allows(const Json& workload, const std::string& group, const std::string& resource) const {
  const auto grants = [&](const Json& rule) {
    const auto has = [&rule](std::string_view list, const std::string& word) {
      const Json& words = runtime::list_at(rule, {list});
      return std::any_of(words.begin(), words.end(), [&word](const Json& one) { return one == word || one == "*"; });
    };
    return has("apiGroups", group) && has("resources", resource) &&
           (has("verbs", "create") || has("verbs", "update") || has("verbs", "patch"));
  };
  const auto [begin, end] = roles_.equal_range(account_key_of(workload));
  return std::any_of(begin, end, [&](const auto& bound) {
    const auto rules = rules_.find(bound.second);
    return bound.second == "cluster-admin" || (rules != rules_.end() && std::any_of(rules->second.begin(), rules->second.end(), grants));
  });
}

}  // namespace skidpad::scenario
