#include "fakes/kube_apiserver/server/flow_control.hpp"

#include "fakes/kube_apiserver/api/defaults.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

constexpr const char* schema_prefix = "/registry/flowschemas/";
constexpr const char* level_prefix = "/registry/prioritylevelconfigurations/";
constexpr std::size_t found_max = 4096;

/// Lists of a rule: "*" stands for everything.
bool names_it(const Json& names, std::string_view wanted) {
  return std::any_of(names.begin(), names.end(), [&](const Json& name) { return name == "*" || name == wanted; });
}

bool is_subject(const Json& subject, const User& user) {
  const std::string kind = text_at(subject, {"kind"});
  if (kind == "User") {
    const std::string name = text_at(subject, {"user", "name"});
    return name == "*" || name == user.name;
  }
  if (kind == "Group") {
    const std::string group = text_at(subject, {"group", "name"});
    return group == "*" || user.in_group(group);
  }
  const std::string account = "system:serviceaccount:" + text_at(subject, {"serviceAccount", "namespace"}) + ":";
  const std::string name = text_at(subject, {"serviceAccount", "name"});
  return name == "*" ? user.name.compare(0, account.size(), account) == 0 : user.name == account + name;
}

bool covers_resource(const Json& rule, const RequestInfo& info) {
  const std::string resource = info.subresource.empty() ? info.resource : info.resource + "/" + info.subresource;
  if (!names_it(list_at(rule, {"verbs"}), info.verb) || !names_it(list_at(rule, {"apiGroups"}), info.group) || !names_it(list_at(rule, {"resources"}), resource)) return false;
  return info.object_namespace.empty() ? runtime::bool_at(rule, {"clusterScope"}) : names_it(list_at(rule, {"namespaces"}), info.object_namespace);
}

bool covers_path(const Json& rule, const RequestInfo& info) {
  if (!names_it(list_at(rule, {"verbs"}), info.verb)) return false;
  for (const Json& each : list_at(rule, {"nonResourceURLs"})) {
    const std::string url = each.get<std::string>();
    if (url == "*" || url == info.path) return true;
    if (url.size() > 2 && url.substr(url.size() - 2) == "/*" && info.path.compare(0, url.size() - 1, url, 0, url.size() - 1) == 0) return true;
  }
  return false;
}

bool covers(const Json& schema, const User& user, const RequestInfo& info) {
  for (const Json& rule : list_at(schema, {"spec", "rules"})) {
    const Json& subjects = list_at(rule, {"subjects"});
    if (std::none_of(subjects.begin(), subjects.end(), [&](const Json& subject) { return is_subject(subject, user); })) continue;
    const Json& rules = list_at(rule, {info.is_resource ? "resourceRules" : "nonResourceRules"});
    if (std::any_of(rules.begin(), rules.end(), [&](const Json& each) { return info.is_resource ? covers_resource(each, info) : covers_path(each, info); })) return true;
  }
  return false;
}

Json configured(const char* kind, const char* name) {
  return {{"apiVersion", "flowcontrol.apiserver.k8s.io/v1"}, {"kind", kind}, {"metadata", {{"name", name}, {"annotations", {{"apf.kubernetes.io/autoupdate-spec", "true"}}}}}};
}

struct Level {
  const char* name;
  int shares;
  int lendable_percent;
  int queues;  ///< 0: refuses what is too much
  int hand_size;
};
constexpr Level levels[] = {{"catch-all", 5, 0, 0, 0},        {"system", 30, 33, 64, 6},         {"node-high", 40, 25, 64, 6},      {"leader-election", 10, 0, 16, 4},
                            {"workload-high", 40, 50, 128, 6}, {"workload-low", 100, 90, 128, 6}, {"global-default", 20, 50, 128, 6}};

/// Subjects: u: user, g: group, s: all service accounts of a namespace or one of them. Rules: "*", or verbs, group, resources.
struct BuiltInSchema {
  const char* name;
  const char* level;
  int precedence;
  const char* distinguisher;
  std::vector<std::string> subjects;
  std::vector<std::vector<std::string>> rules;
};
const std::vector<BuiltInSchema>& built_in_schemas() {
  static const std::vector<std::string> everyone = {"g:system:unauthenticated", "g:system:authenticated"};
  static const std::vector<std::vector<std::string>> everything = {{"*"}};
  static const std::vector<BuiltInSchema> schemas = {
      {"exempt", "exempt", 1, "", {"g:system:masters"}, everything},
      {"probes", "exempt", 2, "", everyone, {{"/healthz", "/readyz", "/livez"}}},
      {"system-leader-election", "leader-election", 100, "ByUser", {"u:system:kube-controller-manager", "u:system:kube-scheduler", "s:kube-system:*"}, {{"get,create,update", "coordination.k8s.io", "leases"}}},
      {"endpoint-controller", "workload-high", 150, "ByUser", {"u:system:kube-controller-manager", "s:kube-system:endpoint-controller", "s:kube-system:endpointslicemirroring-controller"}, {{"get,create,update", "", "endpoints"}}},
      {"workload-leader-election", "leader-election", 200, "ByUser", {"s:kube-system:*"}, {{"get,create,update", "coordination.k8s.io", "leases"}}},
      {"system-node-high", "node-high", 400, "ByUser", {"g:system:nodes"}, {{"*", "", "nodes,nodes/status"}, {"*", "coordination.k8s.io", "leases"}}},
      {"system-nodes", "system", 500, "ByUser", {"g:system:nodes"}, everything},
      {"kube-controller-manager", "workload-high", 800, "ByNamespace", {"u:system:kube-controller-manager"}, everything},
      {"kube-scheduler", "workload-high", 800, "ByNamespace", {"u:system:kube-scheduler"}, everything},
      {"kube-system-service-accounts", "workload-high", 900, "ByNamespace", {"s:kube-system:*"}, everything},
      {"service-accounts", "workload-low", 9000, "ByUser", {"g:system:serviceaccounts"}, everything},
      {"global-default", "global-default", 9900, "ByUser", everyone, everything},
      {"catch-all", "catch-all", 10000, "ByUser", everyone, everything}};
  return schemas;
}

std::vector<std::string> comma_separated(const std::string& text) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (c == ',') {
      parts.emplace_back();
    } else {
      parts.back() += c;
    }
  }
  return parts;
}

Json subject_object(const std::string& text) {
  const std::string name = text.substr(2);
  if (text[0] == 'u') return {{"kind", "User"}, {"user", {{"name", name}}}};
  if (text[0] == 'g') return {{"kind", "Group"}, {"group", {{"name", name}}}};
  const std::size_t colon = name.find(':');
  return {{"kind", "ServiceAccount"}, {"serviceAccount", {{"namespace", name.substr(0, colon)}, {"name", name.substr(colon + 1)}}}};
}

Json rules_object(const BuiltInSchema& schema) {
  Json rule = {{"subjects", Json::array()}};
  for (const std::string& subject : schema.subjects) rule["subjects"].push_back(subject_object(subject));
  for (const auto& each : schema.rules) {
    if (each[0] == "*" && each.size() == 1) {
      rule["resourceRules"].push_back({{"verbs", {"*"}}, {"apiGroups", {"*"}}, {"resources", {"*"}}, {"clusterScope", true}, {"namespaces", {"*"}}});
      rule["nonResourceRules"].push_back({{"verbs", {"*"}}, {"nonResourceURLs", {"*"}}});
    } else if (each[0].front() == '/') {
      rule["nonResourceRules"].push_back({{"verbs", {"get"}}, {"nonResourceURLs", each}});
    } else {
      Json covered = {{"verbs", comma_separated(each[0])}, {"apiGroups", Json::array({each[1]})}, {"resources", comma_separated(each[2])}, {"namespaces", {"*"}}};
      if (each[1].empty() && each[2] != "endpoints") covered["clusterScope"] = true;
      rule["resourceRules"].push_back(std::move(covered));
    }
  }
  return Json::array({std::move(rule)});
}

}  // namespace

std::vector<Json> bootstrap_flow_control() {
  std::vector<Json> objects;
  Json exempt = configured("PriorityLevelConfiguration", "exempt");
  exempt["spec"] = {{"type", "Exempt"}, {"exempt", {{"nominalConcurrencyShares", 0}, {"lendablePercent", 0}}}};
  objects.push_back(std::move(exempt));
  for (const Level& level : levels) {
    Json object = configured("PriorityLevelConfiguration", level.name);
    Json response = {{"type", "Reject"}};
    if (level.queues > 0) response = {{"type", "Queue"}, {"queuing", {{"queues", level.queues}, {"handSize", level.hand_size}, {"queueLengthLimit", 50}}}};
    object["spec"] = {{"type", "Limited"}, {"limited", {{"nominalConcurrencyShares", level.shares}, {"lendablePercent", level.lendable_percent}, {"limitResponse", std::move(response)}}}};
    objects.push_back(std::move(object));
  }
  for (const BuiltInSchema& schema : built_in_schemas()) {
    Json object = configured("FlowSchema", schema.name);
    object["spec"] = {{"priorityLevelConfiguration", {{"name", schema.level}}}, {"matchingPrecedence", schema.precedence}, {"rules", rules_object(schema)}};
    if (*schema.distinguisher != '\0') object["spec"]["distinguisherMethod"] = {{"type", schema.distinguisher}};
    objects.push_back(std::move(object));
  }
  return objects;
}

void check_fixed_flow_control(const Json& object, const Resource& resource, FieldErrors& errors) {
  const std::string name = text_at(object, {"metadata", "name"});
  const bool is_level = resource.kind == "PriorityLevelConfiguration";
  if (resource.custom || (!is_level && resource.kind != "FlowSchema") || (name != "exempt" && name != "catch-all")) return;
  const bool only_in_part = is_level && name == "exempt";  // its share may change
  for (Json& fixed : bootstrap_flow_control()) {
    if (fixed["kind"] != resource.kind || fixed["metadata"]["name"] != name) continue;
    apply_defaults(fixed, resource);
    Json spec = object.at("spec");
    if (only_in_part) spec["exempt"] = fixed["spec"]["exempt"];
    if (spec == fixed["spec"]) return;
    errors.push_back(invalid_value("spec", "flowcontrol." + resource.kind + "Spec{}", "spec of '" + name + (only_in_part ? "' except the 'spec.exempt' field must equal the fixed value" : "' must equal the fixed value")));
  }
}

void FlowControl::read_schemas() {
  flows_.clear();
  for (const ObjectPtr& schema : store_.cached_list(schema_prefix)) {
    Flow flow;
    flow.precedence = runtime::integer_at(schema->value(), {"spec", "matchingPrecedence"});
    flow.schema_uid = text_at(schema->value(), {"metadata", "uid"});
    flow.schema = schema;
    flow.names = {text_at(schema->value(), {"metadata", "name"}), text_at(schema->value(), {"spec", "priorityLevelConfiguration", "name"})};
    const ObjectPtr level = store_.cached(level_prefix + flow.names[1]);
    if (!level) continue;  // a schema without its level is ignored
    flow.level_uid = text_at(level->value(), {"metadata", "uid"});
    flows_.push_back(std::move(flow));
  }
  std::stable_sort(flows_.begin(), flows_.end(), [](const Flow& a, const Flow& b) { return a.precedence < b.precedence; });
}

const FlowControl::Flow* FlowControl::flow_of(const User& user, const RequestInfo& info) {
  const std::pair<std::uint64_t, std::uint64_t> now = {store_.stream(schema_prefix).end_position(), store_.stream(level_prefix).end_position()};
  const bool changed = std::exchange(read_at_, now) != now;
  if (changed) read_schemas();
  if (changed || found_.size() >= found_max) found_.clear();
  std::string question;
  question.reserve(256);
  question += user.name;
  for (const std::string& group : user.groups) question.append("\n").append(group);
  for (const std::string* part : {&info.verb, &info.group, &info.resource, &info.subresource, &info.object_namespace}) question.append("\n").append(*part);
  if (!info.is_resource) question.append("\n").append(info.path);
  const auto [found, fresh] = found_.try_emplace(std::move(question), nullptr);
  if (!fresh) return found->second;
  for (const Flow& flow : flows_) {
    if (!covers(flow.schema->value(), user, info)) continue;
    found->second = &flow;
    break;
  }
  return found->second;
}

}  // namespace skidpad::fakes::kube_apiserver
