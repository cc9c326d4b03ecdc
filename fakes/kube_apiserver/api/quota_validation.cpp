#include "fakes/kube_apiserver/api/container_validation.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

/// The resources that a LimitRange may limit. For containers, only those that they can request.
void check_limit_name(const std::string& type, const std::string& name, const std::string& path, FieldErrors& errors) {
  static const std::set<std::string> of_containers = {"cpu", "memory", "ephemeral-storage"};
  check_resource_name(name, path, errors);
  if (name.find('/') != std::string::npos || of_containers.contains(name) || name.compare(0, 10, "hugepages-") == 0) return;
  if (type == "Container") errors.push_back(invalid_value(path, name, "must be a standard resource for containers"));
}

}  // namespace

void check_limit_range(const Json& spec, FieldErrors& errors) {
  std::vector<std::string> types;
  std::size_t position = 0;
  for (const Json& limit : list_at(spec, {"limits"})) {
    const std::string path = at_index("spec.limits", position++);
    const std::string type = text_at(limit, {"type"});
    append_problems(qualified_name_problems(type), type, path + ".type", errors);
    const bool standard_type = type == "Pod" || type == "Container" || type == "PersistentVolumeClaim";
    if (!standard_type && type.find('/') == std::string::npos && qualified_name_problems(type).empty()) {
      errors.push_back(invalid_text(path + ".type", type, "must be a standard limit type or fully qualified"));
    }
    if (std::find(types.begin(), types.end(), type) != types.end()) errors.push_back(duplicate_value(path + ".type", in_quotes(type)));
    types.push_back(type);
    std::set<std::string> names;
    for (const char* list : {"max", "min", "default", "defaultRequest", "maxLimitRequestRatio"}) {
      const bool for_pods = type == "Pod" && std::string_view(list).substr(0, 7) == "default";
      if (for_pods && !list_at(limit, {list}).empty()) {
        errors.push_back(forbidden_value(path + "." + list, "may not be specified when `type` is 'Pod'"));
        continue;
      }
      for (const auto& [name, amount] : list_at(limit, {list}).items()) {
        check_limit_name(type, name, at_key(path + "." + list, name), errors);
        names.insert(name);
      }
    }
    if (type == "PersistentVolumeClaim" && find(limit, {"min", "storage"}).is_null() && find(limit, {"max", "storage"}).is_null()) {
      errors.push_back(required_value(path + ".limits", "either minimum or maximum storage value is required, but neither was provided"));
    }
    for (const std::string& name : names) {
      const auto amount = [&](const char* list) { return text_at(limit, {list, name}); };
      const auto above = [](const std::string& a, const std::string& b) {
        return !a.empty() && !b.empty() && compare_quantities(a, b) > 0;
      };
      const auto complain = [&](const char* list, const std::string& value, const std::string& detail) {
        errors.push_back(invalid_value(at_key(path + "." + list, name), value, detail));
      };
      const std::string least = amount("min"), most = amount("max"), standard = amount("default"), request = amount("defaultRequest");
      if (above(least, most)) complain("min", least, "min value " + least + " is greater than max value " + most);
      if (above(least, request)) {
        complain("defaultRequest", request, "min value " + least + " is greater than default request value " + request);
      }
      if (above(request, most)) {
        complain("defaultRequest", request, "default request value " + request + " is greater than max value " + most);
      }
      if (above(request, standard)) {
        complain("defaultRequest", request, "default request value " + request + " is greater than default limit value " + standard);
      }
      if (above(least, standard)) complain("default", least, "min value " + least + " is greater than default value " + standard);
      if (const std::string ratio = amount("maxLimitRequestRatio"); !ratio.empty()) {
        if (quantity_milli(ratio) < 1000) complain("maxLimitRequestRatio", ratio, "ratio " + ratio + " is less than 1");
        const double span =
            least.empty() || most.empty() ? 0 : static_cast<double>(quantity_milli(most)) / static_cast<double>(quantity_milli(least));
        if (span > 0 && static_cast<double>(quantity_milli(ratio)) > span * 1000) {
          complain("maxLimitRequestRatio", ratio, "ratio " + ratio + " is greater than max/min = " + std::to_string(span));
        }
      }
      if (above(standard, most)) complain("default", most, "default value " + standard + " is greater than max value " + most);
    }
  }
}

namespace {

/// Scopes select pods, so a scoped quota can limit only pods' resources. Two scopes that exclude each other would select no pod.
void check_quota_scopes(const Json& spec, const std::set<std::string>& standard, FieldErrors& errors) {
  static const std::set<std::string> of_pods = {"pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"};
  static const std::set<std::string> known = {"Terminating",   "NotTerminating", "BestEffort",
                                              "NotBestEffort", "PriorityClass",  "CrossNamespacePodAffinity"};
  const Json& scopes = list_at(spec, {"scopes"});
  const auto complain = [&](const char* detail) { errors.push_back(invalid_value("spec.scopes", "[]core.ResourceQuotaScope{}", detail)); };
  const auto has = [&](const char* scope) { return std::find(scopes.begin(), scopes.end(), scope) != scopes.end(); };
  for (const Json& scope : scopes) {
    const std::string text = scope.get<std::string>();
    if (!known.contains(text)) complain("unsupported scope");
    for (const auto& [name, amount] : list_at(spec, {"hard"}).items()) {
      const bool fits = !known.contains(text) || (text == "BestEffort" ? name == "pods" : of_pods.contains(name));
      if (standard.contains(name) && !fits) complain("unsupported scope applied to resource");
    }
  }
  if (has("BestEffort") && has("NotBestEffort")) complain("conflicting scopes");
  if (has("Terminating") && has("NotTerminating")) complain("conflicting scopes");
  const std::string path = "spec.scopeSelector.matchExpressions";
  std::set<std::string> selected;
  for (const Json& requirement : list_at(spec, {"scopeSelector", "matchExpressions"})) {
    const std::string scope = text_at(requirement, {"scopeName"});
    const std::string operation = text_at(requirement, {"operator"});
    const Json& values = list_at(requirement, {"values"});
    if (!known.contains(scope)) errors.push_back(invalid_text(path + ".scopeName", scope, "unsupported scope"));
    for (const auto& [name, amount] : list_at(spec, {"hard"}).items()) {
      const bool fits = !known.contains(scope) || (scope == "BestEffort" ? name == "pods" : of_pods.contains(name));
      if (standard.contains(name) && !fits) {
        errors.push_back(invalid_value(path, "core.ScopeSelector{}", "unsupported scope applied to resource"));
      }
    }
    if (known.contains(scope) && scope != "PriorityClass" && operation != "Exists") {
      errors.push_back(invalid_text(path + ".operator", operation,
                                    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
                                    "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, "
                                    "ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"));
    }
    if (operation == "In" || operation == "NotIn") {
      if (values.empty()) {
        errors.push_back(
            required_value(path + ".values", "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"));
      }
    } else if (operation == "Exists" || operation == "DoesNotExist") {
      if (!values.empty()) {
        errors.push_back(invalid_value(path + ".values", values.dump(),
                                       "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"));
      }
    } else {
      errors.push_back(invalid_text(path + ".operator", operation, "not a valid selector operator"));
    }
    selected.insert(scope);
  }
  for (const auto& [one, other] : {std::pair("BestEffort", "NotBestEffort"), std::pair("Terminating", "NotTerminating")}) {
    if (selected.contains(one) && selected.contains(other)) {
      errors.push_back(invalid_value(path, "[]core.ResourceQuotaScope{}", "conflicting scopes"));
    }
  }
}

const std::set<std::string> standard_quota_resources = {"cpu",
                                                        "memory",
                                                        "ephemeral-storage",
                                                        "requests.cpu",
                                                        "requests.memory",
                                                        "requests.storage",
                                                        "requests.ephemeral-storage",
                                                        "limits.cpu",
                                                        "limits.memory",
                                                        "limits.ephemeral-storage",
                                                        "pods",
                                                        "resourcequotas",
                                                        "services",
                                                        "replicationcontrollers",
                                                        "secrets",
                                                        "persistentvolumeclaims",
                                                        "configmaps",
                                                        "services.nodeports",
                                                        "services.loadbalancers"};

}  // namespace

void check_quota_amounts(const Json& amounts, const std::string& path, FieldErrors& errors) {
  for (const auto& [name, amount] : amounts.items()) {
    const std::string at = at_key(path, name);
    check_resource_name(name, at, errors);
    const bool pages = name.compare(0, 10, "hugepages-") == 0 || name.compare(0, 19, "requests.hugepages-") == 0;
    if (name.find('/') == std::string::npos && !standard_quota_resources.contains(name) && !pages) {
      errors.push_back(invalid_value(at, name, "must be a standard resource for quota"));
    }
    check_resource_amount(name, amount, at, errors);
  }
}

void check_quota(const Json& spec, FieldErrors& errors) {
  check_quota_amounts(list_at(spec, {"hard"}), "spec.hard", errors);
  check_quota_scopes(spec, standard_quota_resources, errors);
}

}  // namespace skidpad::fakes::kube_apiserver
