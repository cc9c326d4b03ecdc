#include "fakes/kube_apiserver/api/affinity_validation.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

void check_node_term(const Json& term, const std::string& path, FieldErrors& errors) {
  std::size_t position = 0;
  for (const Json& requirement : list_at(term, {"matchExpressions"})) {
    const std::string at = at_index(path + ".matchExpressions", position++);
    const std::string operation = text_at(requirement, {"operator"});
    const Json& values = list_at(requirement, {"values"});
    if (operation == "Gt" || operation == "Lt") {
      if (values.size() != 1) {
        errors.push_back(required_value(at + ".values", "must be specified single value when `operator` is 'Lt' or 'Gt'"));
      }
    } else if (!check_set_operator(requirement, at, errors)) {
      errors.push_back(invalid_text(at + ".operator", operation, "not a valid selector operator"));
    }
    append_problems(qualified_name_problems(text_at(requirement, {"key"})), text_at(requirement, {"key"}), at + ".key", errors);
  }
  position = 0;
  for (const Json& requirement : list_at(term, {"matchFields"})) {
    const std::string at = at_index(path + ".matchFields", position++);
    const std::string operation = text_at(requirement, {"operator"});
    const std::string key = text_at(requirement, {"key"});
    const Json& values = list_at(requirement, {"values"});
    if (operation != "In" && operation != "NotIn") {
      errors.push_back(invalid_text(at + ".operator", operation, "not a valid selector operator"));
    } else if (values.size() != 1) {
      errors.push_back(required_value(at + ".values", "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"));
    }
    if (key != "metadata.name") {
      errors.push_back(invalid_text(at + ".key", key, "not a valid field selector key"));
      continue;
    }
    for (std::size_t j = 0; j < values.size(); ++j) {
      append_problems(dns1123_subdomain_problems(values[j].get<std::string>()), values[j].get<std::string>(), at_index(at + ".values", j),
                      errors);
    }
  }
}

/// The keys of the incoming pod's labels that are added to the selector.
void check_label_keys(const Json& term, const std::string& path, FieldErrors& errors) {
  const Json& selector = find(term, {"labelSelector"});
  const Json& keys = list_at(term, {"matchLabelKeys"});
  const Json& other_keys = list_at(term, {"mismatchLabelKeys"});
  for (const char* list : {"matchLabelKeys", "mismatchLabelKeys"}) {
    const Json& names = list_at(term, {list});
    if (!names.empty() && !selector.is_object()) {
      errors.push_back(forbidden_value(path + "." + list, "must not be specified when labelSelector is not set"));
    }
    for (std::size_t i = 0; selector.is_object() && i < names.size(); ++i) {
      append_problems(qualified_name_problems(names[i].get<std::string>()), names[i].get<std::string>(), at_index(path + "." + list, i),
                      errors);
    }
  }
  std::set<std::string> selected;
  for (const auto& [key, value] : list_at(selector, {"matchLabels"}).items()) selected.insert(key);
  for (const Json& expression : list_at(selector, {"matchExpressions"})) {
    const std::string key = text_at(expression, {"key"});
    const auto place = std::find(keys.begin(), keys.end(), key);
    if (!selected.insert(key).second && place != keys.end()) {
      errors.push_back(invalid_text(at_index(path, static_cast<std::size_t>(place - keys.begin())), key,
                                    "exists in both matchLabelKeys and labelSelector"));
    }
  }
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (std::find(other_keys.begin(), other_keys.end(), keys[i]) != other_keys.end()) {
      errors.push_back(invalid_text(at_index(path + ".matchLabelKeys", i), keys[i].get<std::string>(),
                                    "exists in both matchLabelKeys and mismatchLabelKeys"));
    }
  }
}

void check_pod_term(const Json& term, const std::string& path, FieldErrors& errors) {
  check_selector(find(term, {"labelSelector"}), path + ".labelSelector", errors);
  check_selector(find(term, {"namespaceSelector"}), path + ".namespaceSelector", errors);
  for (const Json& name : list_at(term, {"namespaces"})) {
    append_problems(dns1123_label_problems(name.get<std::string>()), name.get<std::string>(), path + ".namespace", errors);
  }
  check_label_keys(term, path, errors);
  const std::string topology = text_at(term, {"topologyKey"});
  if (topology.empty()) errors.push_back(required_value(path + ".topologyKey", "can not be empty"));
  append_problems(qualified_name_problems(topology), topology, path + ".topologyKey", errors);
}

}  // namespace

void check_node_selector(const Json& selector, const std::string& path, FieldErrors& errors) {
  const Json& terms = list_at(selector, {"nodeSelectorTerms"});
  if (terms.empty()) errors.push_back(required_value(path + ".nodeSelectorTerms", "must have at least one node selector term"));
  for (std::size_t i = 0; i < terms.size(); ++i) check_node_term(terms[i], at_index(path + ".nodeSelectorTerms", i), errors);
}

void check_affinity(const Json& spec, const std::string& spec_path, FieldErrors& errors) {
  const std::string path = spec_path + ".affinity";
  const auto check_weight = [&](const Json& weighted, const std::string& at) {
    const std::int64_t weight = integer_at(weighted, {"weight"});
    if (weight < 1 || weight > 100) errors.push_back(invalid_value(at + ".weight", std::to_string(weight), "must be in the range 1-100"));
  };
  if (const Json& node = find(spec, {"affinity", "nodeAffinity"}); node.is_object()) {
    if (const Json& wanted = find(node, {"requiredDuringSchedulingIgnoredDuringExecution"}); wanted.is_object()) {
      check_node_selector(wanted, path + ".nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution", errors);
    }
    std::size_t position = 0;
    for (const Json& weighted : list_at(node, {"preferredDuringSchedulingIgnoredDuringExecution"})) {
      const std::string at = at_index(path + ".nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution", position++);
      check_weight(weighted, at);
      check_node_term(find(weighted, {"preference"}), at + ".preference", errors);
    }
  }
  for (const char* kind : {"podAffinity", "podAntiAffinity"}) {
    const Json& pods = find(spec, {"affinity", kind});
    if (!pods.is_object()) continue;
    std::size_t position = 0;
    for (const Json& term : list_at(pods, {"requiredDuringSchedulingIgnoredDuringExecution"})) {
      check_pod_term(term, at_index(path + "." + kind + ".requiredDuringSchedulingIgnoredDuringExecution", position++), errors);
    }
    position = 0;
    for (const Json& weighted : list_at(pods, {"preferredDuringSchedulingIgnoredDuringExecution"})) {
      const std::string at = at_index(path + "." + kind + ".preferredDuringSchedulingIgnoredDuringExecution", position++);
      check_weight(weighted, at);
      check_pod_term(find(weighted, {"podAffinityTerm"}), at + ".podAffinityTerm", errors);
    }
  }
}

}  // namespace skidpad::fakes::kube_apiserver
