#include "fakes/kube_apiserver/server/admission_match.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/selector.hpp"
#include "fakes/kube_apiserver/crd/conversions.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "harness/client/cel/access_values.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

bool lists(const Json& list, const std::string& wanted) {
  return std::any_of(list.begin(), list.end(), [&](const Json& each) { return each == "*" || each == wanted; });
}

bool names_resource(const Json& resources, const std::string& plural, const std::string& asked) {
  for (const Json& each : resources) {
    const std::string text = each.get<std::string>();
    const std::size_t slash = text.find('/');
    const std::string resource = text.substr(0, slash);
    const std::string subresource = slash == std::string::npos ? "" : text.substr(slash + 1);
    if ((resource == "*" || resource == plural) && (subresource == asked || (subresource == "*" && slash != std::string::npos))) return true;
  }
  return false;
}

bool matches_rule(const Json& rule, const AdmissionAttributes& admission, const Resource& resource) {
  const std::string scope = text_at(rule, {"scope"}, "*");
  if (scope == "Namespaced" && !resource.namespaced) return false;
  if (scope == "Cluster" && resource.namespaced) return false;
  const Json& names = list_at(rule, {"resourceNames"});
  if (!names.empty() && std::find(names.begin(), names.end(), admission.name()) == names.end()) return false;
  return lists(list_at(rule, {"operations"}), admission.operation) && lists(list_at(rule, {"apiGroups"}), resource.group) &&
         lists(list_at(rule, {"apiVersions"}), resource.version) && names_resource(list_at(rule, {"resources"}), resource.plural, admission.request.info.subresource);
}

ServedVersion built_in_version(const Resource& resource) { return ServedVersion(ServedVersion(), &resource); }

ServedVersion own_version(const Request& request) { return request.custom ? request.custom : built_in_version(*request.resource); }

/// Besides the one given.
std::vector<ServedVersion> other_versions(Store& store, const Resource& resource) {
  std::vector<ServedVersion> others;
  if (resource.custom) {
    for (const auto& [version, schema] : *resource.custom->schemas) {
      ServedVersion other = version == resource.version ? nullptr : CustomResources::of(store).find(resource.group, version, resource.plural);
      if (other) others.push_back(std::move(other));
    }
    return others;
  }
  static const auto by_place = [] {
    std::map<std::string, std::vector<const Resource*>> places;
    for (const Resource& each : built_in_resources()) places[each.storage_prefix()].push_back(&each);
    return places;
  }();
  const auto alike = by_place.find(resource.storage_prefix());
  if (alike == by_place.end() || alike->second.size() < 2) return others;
  for (const Resource* other : alike->second) {
    if (other->kind == resource.kind && other->api_version() != resource.api_version()) others.push_back(built_in_version(*other));
  }
  return others;
}

bool selects(const Json& holder, const char* key, const Json& labels) {
  const Json& selector = find(holder, {key});
  return !selector.is_object() || selector.empty() || LabelSelector::from_object(selector).matches(labels);
}

/// What an expression asks its authorizer, for the user of the request or a service account.
Attributes attributes_of(const Json& asked, User user) {
  const Json& account = list_at(asked, {"account"});
  if (account.size() == 2) {
    const std::string home = account[0].get<std::string>();
    user = User{};
    user.name = "system:serviceaccount:" + home + ":" + account[1].get<std::string>();
    user.groups = {"system:serviceaccounts", "system:serviceaccounts:" + home, "system:authenticated"};
  }
  Attributes attributes;
  attributes.user = std::move(user);
  attributes.verb = text_at(asked, {"verb"});
  attributes.path = text_at(asked, {"path"});
  if (!attributes.path.empty()) return attributes;
  attributes.group = text_at(asked, {"group"});
  attributes.version = "*";
  attributes.resource = text_at(asked, {"resource"});
  attributes.subresource = text_at(asked, {"subresource"});
  attributes.object_namespace = text_at(asked, {"namespace"});
  attributes.name = text_at(asked, {"name"});
  attributes.field_selector = text_at(asked, {"fieldSelector"});
  return attributes;
}

/// Of the object that the request is about.
Json kind_seen(const Request& request, const Resource& resource) {
  const auto [group, version] = request.has_own_kind() ? request.own_version() : std::pair(resource.group, resource.version);
  return {{"group", group}, {"version", version}, {"kind", request.sub != nullptr ? request.sub->kind : resource.kind}};
}

}  // namespace

std::string AdmissionAttributes::name() const {
  if (request.info.verb == "deletecollection") return "";  // whatever its selector names
  const std::string given = text_at(object, {"metadata", "name"});
  return given.empty() ? request.info.name : given;
}

bool is_exempt(const Resource& resource) { return resource.group == "admissionregistration.k8s.io"; }

ServedVersion matched_version(Store& store, const Json& holder, const char* rules, const AdmissionAttributes& admission) {
  const Resource& own = *admission.request.resource;
  const Json& list = list_at(holder, {rules});
  if (std::any_of(list.begin(), list.end(), [&](const Json& rule) { return matches_rule(rule, admission, own); })) return own_version(admission.request);
  if (text_at(holder, {"matchPolicy"}) == "Exact") return nullptr;
  const std::vector<ServedVersion> others = other_versions(store, own);
  for (const Json& rule : list) {
    const auto other = std::find_if(others.begin(), others.end(), [&](const ServedVersion& each) { return matches_rule(rule, admission, *each); });
    if (other != others.end()) return *other;
  }
  return nullptr;
}

Json seen_in(const Request& request, Json object, const Resource& from, const Resource& to) {
  if (object.is_null() || from.api_version() == to.api_version() || request.has_own_kind()) return object;
  if (from.custom) {
    change_version(object, to.api_version(), *request.resource->custom);
  } else {
    to_storage(object, from);
    from_storage(object, to);
  }
  return object;
}

bool matches_selectors(const Json& holder, const AdmissionAttributes& admission) {
  const bool is_namespace = admission.request.resource->kind == "Namespace" && admission.request.resource->group.empty();
  const Json& home = is_namespace ? (admission.object.is_null() ? admission.old : admission.object) : admission.home;
  if (!home.is_null() && !selects(holder, "namespaceSelector", find(home, {"metadata", "labels"}))) return false;
  const auto chosen = [&](const Json& object) { return !object.is_null() && selects(holder, "objectSelector", find(object, {"metadata", "labels"})); };
  return chosen(admission.object) || chosen(admission.old);
}

ServedVersion matches_resources(Store& store, const Json& match, const AdmissionAttributes& admission) {
  if (!match.is_object()) return own_version(admission.request);
  if (!matches_selectors(match, admission) || matched_version(store, match, "excludeResourceRules", admission)) return nullptr;
  return list_at(match, {"resourceRules"}).empty() ? own_version(admission.request) : matched_version(store, match, "resourceRules", admission);
}

Json admission_request(const AdmissionAttributes& admission, const std::string& uid) {
  const Request& request = admission.request;
  const Resource& resource = *request.resource;
  const User& user = request.user;
  Json who = {{"username", user.name}, {"groups", user.groups}};
  if (!user.uid.empty()) who["uid"] = user.uid;
  if (!user.extra.empty()) who["extra"] = user.extra;
  const auto place = [](const Resource& each) { return Json{{"group", each.group}, {"version", each.version}, {"resource", each.plural}}; };
  Json review = {{"uid", uid}, {"kind", kind_seen(request, *admission.resource)}, {"resource", place(*admission.resource)}, {"requestKind", kind_seen(request, resource)}, {"requestResource", place(resource)},
                 {"operation", admission.operation}, {"userInfo", std::move(who)}, {"dryRun", request.dry_run}};
  if (!admission.name().empty()) review["name"] = admission.name();
  const bool is_namespace = resource.kind == "Namespace" && resource.group.empty();  // which lies in itself
  if (const std::string home = is_namespace ? admission.name() : request.info.object_namespace; !home.empty()) review["namespace"] = home;
  if (!request.info.subresource.empty()) review["subResource"] = review["requestSubResource"] = request.info.subresource;
  const std::string_view operation = admission.operation;
  review["options"] = nullptr;
  if (operation == "CONNECT") return review;
  const char* kind = operation == "CREATE" ? "CreateOptions" : operation == "DELETE" ? "DeleteOptions" : "UpdateOptions";  // patches, too
  Json options = request.deletion.is_object() ? request.deletion : Json::object();
  options.update({{"kind", kind}, {"apiVersion", "meta.k8s.io/v1"}});
  for (const char* name : {"fieldManager", "fieldValidation"}) {
    if (query_has(request.query, name) && operation != "DELETE") options[name] = query_value(request.query, name);
  }
  if (request.dry_run) options["dryRun"] = {"All"};
  review["options"] = std::move(options);
  return review;
}

client::cel::Variables admission_variables(const AdmissionAttributes& admission, Authorizer& authorizer) {
  const RequestInfo& info = admission.request.info;
  const Json wanted = {{"group", admission.request.resource->group}, {"resource", info.resource}, {"subresource", info.subresource}, {"namespace", info.object_namespace}, {"name", admission.name()}};
  client::cel::Variables variables = {{"object", admission.object}, {"oldObject", admission.old}, {"request", admission_request(admission, "")}, {"namespaceObject", admission.home}, {"authorizer", client::cel::authorizer_value(wanted)}};
  variables.may = [&authorizer, user = admission.request.user](const Json& asked) {
    const Decision decision = authorizer.decide(attributes_of(asked, user));
    return Json{{"allowed", decision.allowed}, {"reason", decision.reason}};
  };
  return variables;
}

bool meets_conditions(const Json& conditions, const client::cel::Variables& variables) {
  std::vector<std::string> names;
  for (const auto& [name, value] : variables) names.push_back(name);
  std::vector<std::string> failures;
  for (const Json& condition : conditions) {
    const std::string expression = text_at(condition, {"expression"});
    try {
      if (client::cel::CelProgram::compile(expression, names).evaluate(variables) != true) return false;
    } catch (const client::cel::CelError& error) {
      failures.push_back("expression '" + expression + "' resulted in error: " + error.message);
    }
  }
  if (!failures.empty()) throw client::cel::CelError(failures.size() == 1 ? failures[0] : "[" + runtime::joined(failures, ", ") + "]");
  return true;
}

}  // namespace skidpad::fakes::kube_apiserver
