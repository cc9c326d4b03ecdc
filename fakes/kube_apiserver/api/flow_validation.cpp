#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/kind_validation.hpp"
#include "fakes/kube_apiserver/api/names.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

void check_flow_subject(const Json& subject, const std::string& path, FieldErrors& errors) {
  static constexpr std::pair<const char*, const char*> kinds[] = {
      {"ServiceAccount", "serviceAccount"}, {"User", "user"}, {"Group", "group"}};
  const std::string kind = text_at(subject, {"kind"});
  if (kind != "Group" && kind != "ServiceAccount" && kind != "User") {
    return errors.push_back(unsupported_value(path + ".kind", in_quotes(kind), {"Group", "ServiceAccount", "User"}));
  }
  for (const auto& [own_kind, key] : kinds) {
    if (kind != own_kind) continue;
    const Json& who = find(subject, {key});
    const std::string at = path + "." + key;
    const std::string name = text_at(who, {"name"});
    if (!who.is_object()) {
      errors.push_back(required_value(at, std::string(key) + " is required when subject kind is '" + kind + "'"));
      continue;
    }
    if (name.empty()) errors.push_back(required_value(at + ".name"));
    if (kind != "ServiceAccount") continue;
    if (!name.empty() && name != "*") append_problems(dns1123_subdomain_problems(name), name, at + ".name", errors);
    const std::string space = text_at(who, {"namespace"});
    if (space.empty()) errors.push_back(required_value(at + ".namespace", "must specify namespace for service account"));
    if (!space.empty()) append_problems(dns1123_label_problems(space), space, at + ".namespace", errors);
  }
  for (const auto& [other_kind, key] : kinds) {
    if (kind != other_kind && !find(subject, {key}).is_null()) {
      errors.push_back(forbidden_value(path + "." + key, std::string(key) + " is forbidden when subject kind is not '" + other_kind + "'"));
    }
  }
}

void check_flow_verbs(const Json& verbs, const std::string& path, FieldErrors& errors) {
  static const std::vector<std::string> known = {"create", "delete", "deletecollection", "get",  "list",
                                                 "patch",  "proxy",  "update",           "watch"};
  const auto is_known = [](const Json& verb) {
    return std::find(known.begin(), known.end(), verb.get_ref<const std::string&>()) != known.end();
  };
  if (verbs.empty()) return errors.push_back(required_value(path, "verbs must contain at least one value"));
  check_lone_star(verbs, path, "verbs", errors);
  const bool star = std::find(verbs.begin(), verbs.end(), "*") != verbs.end();
  if (!star && !std::all_of(verbs.begin(), verbs.end(), is_known)) errors.push_back(unsupported_value(path, shown_list(verbs), known));
}

void check_flow_resources(const Json& rule, const std::string& path, FieldErrors& errors) {
  check_flow_verbs(list_at(rule, {"verbs"}), path + ".verbs", errors);
  if (list_at(rule, {"apiGroups"}).empty()) {
    errors.push_back(required_value(path + ".apiGroups", "resource rules must supply at least one api group"));
  }
  check_lone_star(list_at(rule, {"apiGroups"}), path + ".apiGroups", "api groups", errors);
  if (list_at(rule, {"resources"}).empty()) {
    errors.push_back(required_value(path + ".resources", "resource rules must supply at least one resource"));
  }
  check_lone_star(list_at(rule, {"resources"}), path + ".resources", "resources", errors);
  const Json& spaces = list_at(rule, {"namespaces"});
  const std::string at = path + ".namespaces";
  if (spaces.empty() && !bool_at(rule, {"clusterScope"})) {
    errors.push_back(required_value(at, "resource rules that are not cluster scoped must supply at least one namespace"));
  }
  check_lone_star(spaces, at, "namespaces", errors);
  if (std::find(spaces.begin(), spaces.end(), "*") != spaces.end()) return;
  for (std::size_t i = 0; i < spaces.size(); ++i) {
    const std::string space = spaces[i].get<std::string>();
    for (const std::string& problem : dns1123_label_problems(space)) {
      errors.push_back(invalid_text(at_index(at, i), space, "each member of this list must be '*' or a DNS-1123 label; " + problem));
    }
  }
}

/// What is wrong with a non-resource URL path; "" if nothing is.
std::string url_path_problem(const std::string& path) {
  if (path.empty()) return "must not be empty";
  if (path == "/") return "";
  if (path.front() != '/') return "must start with slash";
  if (path.find(' ') != std::string::npos) return "must not contain white-space";
  if (path.find("//") != std::string::npos) return "must not contain double slash";
  const std::size_t star = path.find('*');
  const bool at_end = star == path.size() - 1 && path[star - 1] == '/';
  return star == std::string::npos || at_end ? "" : "wildcard can only do suffix matching";
}

void check_flow_paths(const Json& rule, const std::string& path, FieldErrors& errors) {
  check_flow_verbs(list_at(rule, {"verbs"}), path + ".verbs", errors);
  const std::string at = path + ".nonResourceURLs";
  const Json& urls = list_at(rule, {"nonResourceURLs"});
  if (urls.empty()) errors.push_back(required_value(at, "nonResourceURLs must contain at least one value"));
  check_lone_star(urls, at, "non-resource URLs", errors);
  if (std::find(urls.begin(), urls.end(), "*") != urls.end()) return;
  for (std::size_t i = 0; i < urls.size(); ++i) {
    const std::string url = urls[i].get<std::string>();
    if (const std::string problem = url_path_problem(url); !problem.empty()) errors.push_back(invalid_text(at_index(at, i), url, problem));
  }
}

void check_flow_schema(const Json& object, FieldErrors& errors) {
  const Json& spec = find(object, {"spec"});
  const std::int64_t precedence = integer_at(spec, {"matchingPrecedence"});
  const std::string path = "spec.matchingPrecedence";
  if (precedence <= 0) errors.push_back(invalid_value(path, std::to_string(precedence), "must be a positive value"));
  if (precedence > 10000) errors.push_back(invalid_value(path, std::to_string(precedence), "must not be greater than 10000"));
  if (precedence == 1 && text_at(object, {"metadata", "name"}) != "exempt") {
    errors.push_back(invalid_value(path, "1", "only the schema named 'exempt' may have matchingPrecedence 1"));
  }
  const Json& method = find(spec, {"distinguisherMethod"});
  const std::string type = text_at(method, {"type"});
  if (method.is_object() && type != "ByNamespace" && type != "ByUser") {
    errors.push_back(unsupported_value("spec.distinguisherMethod.type", "flowcontrol.FlowDistinguisherMethod{Type:" + in_quotes(type) + "}",
                                       {"ByNamespace", "ByUser"}));
  }
  const std::string level = text_at(spec, {"priorityLevelConfiguration", "name"});
  if (level.empty()) {
    errors.push_back(required_value("spec.priorityLevelConfiguration.name", "must reference a priority level"));
  } else {
    append_problems(dns1123_subdomain_problems(level), level, "spec.priorityLevelConfiguration.name", errors);
  }
  const Json& rules = list_at(spec, {"rules"});
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const std::string at = at_index("spec.rules", i);
    const Json& subjects = list_at(rules[i], {"subjects"});
    const Json& resources = list_at(rules[i], {"resourceRules"});
    const Json& paths = list_at(rules[i], {"nonResourceRules"});
    if (subjects.empty()) errors.push_back(required_value(at + ".subjects", "subjects must contain at least one value"));
    for (std::size_t k = 0; k < subjects.size(); ++k) check_flow_subject(subjects[k], at_index(at + ".subjects", k), errors);
    if (resources.empty() && paths.empty()) {
      errors.push_back(required_value(at, "at least one of resourceRules and nonResourceRules has to be non-empty"));
    }
    for (std::size_t k = 0; k < resources.size(); ++k) check_flow_resources(resources[k], at_index(at + ".resourceRules", k), errors);
    for (std::size_t k = 0; k < paths.size(); ++k) check_flow_paths(paths[k], at_index(at + ".nonResourceRules", k), errors);
  }
}

void check_lent_share(const Json& level, const std::string& path, FieldErrors& errors) {
  const std::int64_t lent = integer_at(level, {"lendablePercent"});
  if (lent < 0 || lent > 100) {
    errors.push_back(invalid_value(path + ".lendablePercent", std::to_string(lent), "must be between 0 and 100, inclusive"));
  }
}

void check_queues(const Json& queuing, const std::string& path, FieldErrors& errors) {
  const auto complain = [&](const char* key, const std::string& detail) {
    errors.push_back(invalid_value(path + "." + key, std::to_string(integer_at(queuing, {key})), detail));
  };
  const std::int64_t queues = integer_at(queuing, {"queues"});
  const std::int64_t hand = integer_at(queuing, {"handSize"});
  if (integer_at(queuing, {"queueLengthLimit"}) <= 0) complain("queueLengthLimit", "must be positive");
  if (queues <= 0) complain("queues", "must be positive");
  if (queues > 10000000) complain("queues", "must not be greater than 10000000");
  if (hand <= 0) return complain("handSize", "must be positive");
  if (hand > queues) return complain("handSize", "should not be greater than queues (" + std::to_string(queues) + ")");
  // Shuffle sharding deals its hands from a hash of 60 bits.
  const auto needed = static_cast<std::int64_t>(std::ceil(std::log2(static_cast<double>(queues)) * static_cast<double>(hand)));
  if (needed > 60) {
    complain("handSize", "required entropy bits of deckSize " + std::to_string(queues) + " and handSize " + std::to_string(hand) +
                             " should not be greater than 60");
  }
}

void check_limited_level(const Json& limited, const std::string& path, FieldErrors& errors) {
  const auto check_share = [&](const char* key, const char* detail) {
    if (integer_at(limited, {key}) < 0) {
      errors.push_back(invalid_value(path + "." + key, std::to_string(integer_at(limited, {key})), detail));
    }
  };
  check_share("nominalConcurrencyShares", "must be a non-negative integer");
  const std::string response = text_at(limited, {"limitResponse", "type"});
  const Json& queuing = find(limited, {"limitResponse", "queuing"});
  const std::string place = path + ".limitResponse.queuing";
  if (response != "Queue" && response != "Reject") {
    errors.push_back(unsupported_value(path + ".limitResponse.type", in_quotes(response), {"Queue", "Reject"}));
  }
  if (response == "Reject" && queuing.is_object()) {
    errors.push_back(forbidden_value(place, "must be nil if limited.limitResponse.type is not Limited"));
  }
  if (response == "Queue" && !queuing.is_object()) {
    errors.push_back(required_value(place, "must not be empty if limited.limitResponse.type is Limited"));
  }
  if (response == "Queue" && queuing.is_object()) check_queues(queuing, place, errors);
  check_lent_share(limited, path, errors);
  check_share("borrowingLimitPercent", "if specified, must be a non-negative integer");
}

void check_priority_level(const Json& object, FieldErrors& errors) {
  const Json& spec = find(object, {"spec"});
  const std::string type = text_at(spec, {"type"});
  const Json& limited = find(spec, {"limited"});
  const Json& exempt = find(spec, {"exempt"});
  const char* kept_zero = "flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares";
  if (!find(object, {"metadata", "annotations", kept_zero}).is_null()) {
    errors.push_back(forbidden_value("metadata.annotations", "annotation '" + std::string(kept_zero) + "' is forbidden"));
  }
  if ((text_at(object, {"metadata", "name"}) == "exempt") != (type == "Exempt")) {
    errors.push_back(invalid_text("spec.type", type, "type must be 'Exempt' if and only if name is 'exempt'"));
  }
  if (type == "Exempt") {
    if (limited.is_object()) errors.push_back(forbidden_value("spec.limited", "must be nil if the type is not Limited"));
    const std::int64_t shares = integer_at(exempt, {"nominalConcurrencyShares"});
    if (shares < 0) {
      errors.push_back(invalid_value("spec.exempt.nominalConcurrencyShares", std::to_string(shares), "must be a non-negative integer"));
    }
    check_lent_share(exempt, "spec.exempt", errors);
  } else if (type == "Limited") {
    if (exempt.is_object()) errors.push_back(forbidden_value("spec.exempt", "must be nil if the type is Limited"));
    if (!limited.is_object()) return errors.push_back(required_value("spec.limited", "must not be empty when type is Limited"));
    check_limited_level(limited, "spec.limited", errors);
  } else {
    errors.push_back(unsupported_value("spec.type", in_quotes(type), {"Exempt", "Limited"}));
  }
}

}  // namespace

void check_flow_kind(const Json& object, const Resource& resource, FieldErrors& errors) {
  if (resource.kind == "FlowSchema") return check_flow_schema(object, errors);
  check_priority_level(object, errors);
}

}  // namespace skidpad::fakes::kube_apiserver
