#include "fakes/kube_apiserver/api/container_validation.hpp"
#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;

bool is_whole_resource(const std::string& name) {
  for (const char* prefix : {"count/", "requests.hugepages-"}) {
    if (name.compare(0, std::strlen(prefix), prefix) == 0) return true;
  }
  if (name.find('/') != std::string::npos) return name.compare(0, 14, "kubernetes.io/") != 0;  // extended resources are integers
  for (const char* whole : {"pods", "services", "replicationcontrollers", "resourcequotas", "secrets", "configmaps",
                            "persistentvolumeclaims", "services.nodeports", "services.loadbalancers"}) {
    if (name == whole) return true;
  }
  return false;
}

bool is_standard_container_resource(const std::string& name) {
  return name == "cpu" || name == "memory" || name == "ephemeral-storage" || name.compare(0, 10, "hugepages-") == 0;
}
bool is_standard_resource(const std::string& name) {
  if (is_standard_container_resource(name) || name.compare(0, 19, "requests.hugepages-") == 0) return true;
  for (const char* known :
       {"requests.cpu", "requests.memory", "requests.ephemeral-storage", "limits.cpu", "limits.memory", "limits.ephemeral-storage", "pods",
        "resourcequotas", "services", "replicationcontrollers", "secrets", "persistentvolumeclaims", "configmaps", "services.nodeports",
        "services.loadbalancers", "requests.storage", "storage"}) {
    if (name == known) return true;
  }
  return false;
}

/// An amount of huge pages must be a multiple of the page size.
void check_page_amount(const std::string& name, const Json& amount, const std::string& path, FieldErrors& errors) {
  constexpr std::string_view prefix = "hugepages-";
  if (name.compare(0, prefix.size(), prefix) != 0) return;
  const std::int64_t page = quantity_milli(name.substr(prefix.size()));
  const std::string text = amount.get<std::string>();
  if (page <= 0 || quantity_milli(text) % page != 0) {
    errors.push_back(invalid_text(path, text, text + " is not positive integer multiple of " + name));
  }
}

}  // namespace

void check_resources(const Json& container, const std::string& path, FieldErrors& errors) {
  const Json& limits = list_at(container, {"resources", "limits"});
  for (const auto& [name, amount] : limits.items()) {
    const std::string at = at_key(path + ".resources.limits", name);
    check_container_resource_name(name, at, errors);
    check_resource_amount(name, amount, at, errors);
    check_page_amount(name, amount, at, errors);
  }
  for (const auto& [name, amount] : list_at(container, {"resources", "requests"}).items()) {
    const std::string at = at_key(path + ".resources.requests", name);
    check_container_resource_name(name, at, errors);
    check_resource_amount(name, amount, at, errors);
    check_page_amount(name, amount, at, errors);
    const bool extended = name.find('/') != std::string::npos && name.find("kubernetes.io/") == std::string::npos;
    const bool fixed = extended || name.starts_with("hugepages-");  // these cannot be overcommitted
    if (!limits.is_object() || !limits.contains(name)) {
      if (fixed) errors.push_back(required_value(path + ".resources.limits", "Limit must be set for non overcommitable resources"));
      continue;
    }
    const std::string limit = limits.at(name).get<std::string>();
    const std::string request = amount.get<std::string>();
    const int order = compare_quantities(request, limit);
    if (fixed && order != 0) {
      errors.push_back(invalid_text(path + ".resources.requests", request, "must be equal to " + name + " limit of " + limit));
    } else if (order > 0) {
      errors.push_back(invalid_text(path + ".resources.requests", request, "must be less than or equal to " + name + " limit of " + limit));
    }
  }
  const auto has = [&](std::string_view wanted) {
    for (const char* list : {"limits", "requests"}) {
      for (const auto& each : list_at(container, {"resources", list}).items()) {
        if (each.key().compare(0, wanted.size(), wanted) == 0) return true;
      }
    }
    return false;
  };
  if (has("hugepages-") && !has("cpu") && !has("memory")) {
    errors.push_back(forbidden_value(path + ".resources", "HugePages require cpu or memory"));
  }
}

void check_container_resource_name(const std::string& name, const std::string& path, FieldErrors& errors) {
  check_resource_name(name, path, errors);
  check_is_for_containers(name, path, errors);
}

void check_is_for_containers(const std::string& name, const std::string& path, FieldErrors& errors) {
  if (name.find('/') == std::string::npos) {
    if (!is_standard_container_resource(name)) errors.push_back(invalid_value(path, name, "must be a standard resource for containers"));
  } else if (name.find("kubernetes.io/") == std::string::npos &&
             (name.starts_with("requests.") || !qualified_name_problems("requests." + name).empty())) {
    errors.push_back(invalid_value(path, name, "doesn't follow extended resource name standard"));
  }
}

void check_resource_name(const std::string& name, const std::string& path, FieldErrors& errors) {
  const std::vector<std::string> problems = qualified_name_problems(name);
  for (const std::string& problem : problems) errors.push_back(invalid_value(path, name, problem));
  if (problems.empty() && name.find('/') == std::string::npos && !is_standard_resource(name)) {
    errors.push_back(invalid_value(path, name, "must be a standard resource type or fully qualified"));
  }
}

void check_resource_amount(const std::string& name, const Json& amount, const std::string& path, FieldErrors& errors) {
  const std::string text = amount.is_string() ? amount.get<std::string>() : amount.dump();
  if (compare_quantities(text, "0") < 0) errors.push_back(invalid_text(path, text, "must be greater than or equal to 0"));
  if (is_whole_resource(name) && quantity_milli(text) % 1000 != 0) errors.push_back(invalid_text(path, text, "must be an integer"));
}

}  // namespace skidpad::fakes::kube_apiserver
