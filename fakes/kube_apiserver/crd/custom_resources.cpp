#include "fakes/kube_apiserver/crd/custom_resources.hpp"

#include "fakes/kube_apiserver/crd/definition_validation.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

/// By Kubernetes' order of versions: v2, v1, v1beta2, v1alpha1, then other names.
std::tuple<int, int, int> rank_of(const std::string& version) {
  int major = 0, minor = 0;
  if (std::sscanf(version.c_str(), "v%dbeta%d", &major, &minor) == 2) return {2, major, minor};
  if (std::sscanf(version.c_str(), "v%dalpha%d", &major, &minor) == 2) return {1, major, minor};
  return std::sscanf(version.c_str(), "v%d", &major) == 1 ? std::tuple(3, major, 0) : std::tuple(0, 0, 0);
}

/// What clients of a deprecated version are told where its definition says nothing.
std::string default_deprecation(const Json& spec, const std::string& group, const std::string& version, const std::string& kind) {
  std::string newest = version;
  for (const Json& other : list_at(spec, {"versions"})) {
    const std::string name = text_at(other, {"name"});
    if (runtime::bool_at(other, {"served"}) && !runtime::bool_at(other, {"deprecated"}) && rank_of(name) > rank_of(newest)) newest = name;
  }
  const std::string said = group + "/" + version + " " + kind + " is deprecated";
  return newest == version ? said : said + "; use " + group + "/" + newest + " " + kind;
}

constexpr const char* definitions_prefix = "/registry/apiextensions.k8s.io/customresourcedefinitions/";
const std::vector<std::string> all_verbs = {"delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"};

std::vector<std::string> texts(const Json& list) {
  std::vector<std::string> values;
  for (const Json& value : list) values.push_back(value.get<std::string>());
  return values;
}

bool condition_true(const Json& definition, std::string_view type) {
  for (const Json& condition : list_at(definition, {"status", "conditions"})) {
    if (text_at(condition, {"type"}) == type) return text_at(condition, {"status"}) == "True";
  }
  return false;
}

/// @param stored  the version that objects are stored in
/// @param schemas  of all versions
std::shared_ptr<Resource> resource_of(const Json& definition, const Json& version, const Json& stored, std::shared_ptr<const std::map<std::string, Json>> schemas) {
  auto resource = std::make_shared<Resource>();
  const Json& spec = definition.at("spec");
  const Json& names = spec.at("names");
  resource->group = text_at(spec, {"group"});
  resource->version = text_at(version, {"name"});
  resource->kind = text_at(names, {"kind"});
  resource->plural = text_at(names, {"plural"});
  resource->singular = text_at(names, {"singular"});
  resource->list_kind = text_at(names, {"listKind"});
  resource->namespaced = text_at(spec, {"scope"}) == "Namespaced";
  resource->short_names = texts(list_at(names, {"shortNames"}));
  resource->categories = texts(list_at(names, {"categories"}));
  resource->verbs = all_verbs;
  if (runtime::bool_at(stored, {"served"})) {
    const runtime::Sha256 digest = runtime::sha256(resource->group + "/" + text_at(stored, {"name"}) + "/" + resource->kind);
    resource->storage_version_hash = runtime::base64_encode(runtime::bytes_of(digest).substr(0, 8));
  }
  auto custom = std::make_shared<CustomDefinition>();
  custom->name = text_at(definition, {"metadata", "name"});
  custom->schema = find(version, {"schema", "openAPIV3Schema"});
  custom->schemas = std::move(schemas);
  custom->printer_columns = list_at(version, {"additionalPrinterColumns"});
  custom->scale = find(version, {"subresources", "scale"});
  for (const Json& field : list_at(version, {"selectableFields"})) {
    const std::string path = text_at(field, {"jsonPath"});
    if (path.size() > 1) custom->selectable.push_back(path.substr(1));
  }
  custom->storage_version = text_at(stored, {"name"});
  if (custom->storage_version != resource->version) custom->storage_schema = find(stored, {"schema", "openAPIV3Schema"});
  if (runtime::bool_at(version, {"deprecated"})) {
    custom->deprecation = text_at(version, {"deprecationWarning"}, default_deprecation(spec, resource->group, resource->version, resource->kind));
  }
  if (text_at(spec, {"conversion", "strategy"}) == "Webhook") custom->conversion_webhook = find(spec, {"conversion", "webhook"});
  custom->terminating = condition_true(definition, "Terminating");
  custom->redefined = runtime::integer_at(definition, {"metadata", "generation"}) > 1;
  custom->issue = text_at(definition, {"metadata", "uid"}) + "/" + std::to_string(runtime::integer_at(definition, {"metadata", "generation"}));
  custom->revision = std::strtoll(text_at(definition, {"metadata", "resourceVersion"}).c_str(), nullptr, 10);
  if (find(version, {"subresources", "status"}).is_object()) resource->subresources.push_back({"status", resource->kind, "", "", {"get", "patch", "update"}});
  if (custom->scale.is_object()) resource->subresources.push_back({"scale", "Scale", "autoscaling", "v1", {"get", "patch", "update"}});
  resource->custom = std::move(custom);
  return resource;
}

void set_condition(Json& status, const char* type, const char* value, const char* reason, const char* message, const std::string& now) {
  const Json made = {{"type", type}, {"status", value}, {"lastTransitionTime", now}, {"reason", reason}, {"message", message}};
  for (Json& each : status["conditions"]) {
    if (text_at(each, {"type"}) != type) continue;
    if (text_at(each, {"status"}) != value) each = made;
    return;
  }
  status["conditions"].push_back(made);
}

}  // namespace

CustomResources& CustomResources::of(Store& store) {
  if (!store.custom_resources) store.custom_resources.reset(new CustomResources(store));
  return *store.custom_resources;
}

void CustomResources::refresh() {
  const std::uint64_t position = store_.stream(definitions_prefix).end_position();
  if (position == read_at_) return;
  read_at_ = position;
  resources_.clear();
  store_.visit(definitions_prefix, [&](const ObjectPtr& object) {
    const Json& definition = object->value();
    if (!condition_true(definition, "Established")) return;
    Json stored;
    auto schemas = std::make_shared<std::map<std::string, Json>>();
    for (const Json& version : list_at(definition, {"spec", "versions"})) {
      (*schemas)[text_at(version, {"name"})] = skidpad::runtime::find(version, {"schema", "openAPIV3Schema"});
      if (runtime::bool_at(version, {"storage"})) stored = version;
    }
    for (const Json& version : list_at(definition, {"spec", "versions"})) {
      if (!runtime::bool_at(version, {"served"})) continue;
      auto resource = resource_of(definition, version, stored, schemas);
      const std::string key = resource->group + "/" + resource->version + "/" + resource->plural;
      resources_.emplace(key, std::move(resource));
    }
  });
}

std::shared_ptr<const Resource> CustomResources::find(std::string_view group, std::string_view version, std::string_view plural) {
  if (group.find('.') == std::string_view::npos) return nullptr;
  refresh();
  std::string key(group);
  key.append("/").append(version).append("/").append(plural);
  const auto found = resources_.find(key);
  return found == resources_.end() ? nullptr : found->second;
}

std::vector<std::shared_ptr<const Resource>> CustomResources::all() {
  refresh();
  std::vector<std::shared_ptr<const Resource>> list;
  for (const auto& [key, resource] : resources_) list.push_back(resource);
  return list;
}

bool CustomResources::has_group(std::string_view group) {
  refresh();
  return std::any_of(resources_.begin(), resources_.end(), [&](const auto& entry) { return entry.second->group == group; });
}

void CustomResources::prepare_definition(Json& definition, const Json& old, bool status_only) {
  if (status_only && !list_at(definition, {"status", "storedVersions"}).empty()) return;
  Json status = definition.contains("status") && definition["status"].is_object() ? definition["status"] : Json::object();
  if (old.is_null()) status = {{"conditions", nullptr}, {"acceptedNames", {{"plural", ""}, {"kind", ""}}}, {"storedVersions", nullptr}};
  Json stored = status.contains("storedVersions") && status["storedVersions"].is_array() ? status["storedVersions"] : Json::array();
  for (const Json& version : list_at(definition, {"spec", "versions"})) {
    if (!runtime::bool_at(version, {"storage"})) continue;
    const Json name = version.at("name");
    if (std::find(stored.begin(), stored.end(), name) == stored.end()) stored.push_back(name);
    break;
  }
  status["storedVersions"] = std::move(stored);
  definition["status"] = std::move(status);
}

std::set<std::string> CustomResources::names_taken(const Json& definition) const {
  std::set<std::string> taken;
  store_.visit(definitions_prefix, [&](const ObjectPtr& object) {
    const Json& other = object->value();
    if (text_at(other, {"spec", "group"}) != text_at(definition, {"spec", "group"}) || text_at(other, {"metadata", "name"}) == text_at(definition, {"metadata", "name"})) return;
    const Json& names = skidpad::runtime::find(other, {"status", "acceptedNames"});
    for (const char* key : {"plural", "singular", "kind", "listKind"}) taken.insert(text_at(names, {key}));
    for (const Json& name : list_at(names, {"shortNames"})) taken.insert(name.get<std::string>());
  });
  return taken;
}

void CustomResources::mark_for_deletion(Json& definition, const std::string& now) {
  Json& metadata = definition["metadata"];
  metadata["deletionTimestamp"] = now;
  if (!metadata["finalizers"].is_array()) metadata["finalizers"] = Json::array();
  metadata["finalizers"].push_back(custom_cleanup);
  set_condition(definition["status"], "Terminating", "True", "InstanceDeletionPending", "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon", now);
}

bool CustomResources::note_cleanup(Json& definition) {
  for (Json& condition : definition["status"]["conditions"]) {
    if (text_at(condition, {"type"}) != "Terminating" || text_at(condition, {"reason"}) == "InstanceDeletionInProgress") continue;
    condition["reason"] = "InstanceDeletionInProgress";
    condition["message"] = "CustomResource deletion is in progress";
    return true;
  }
  return false;
}

bool CustomResources::establish(Json& definition, const std::set<std::string>& taken, const std::string& now) {
  Json status = definition.value("status", Json::object());
  const Json& wanted = definition.at("spec").at("names");
  Json accepted = skidpad::runtime::find(status, {"acceptedNames"}).is_object() ? status["acceptedNames"] : Json::object();
  std::string reason = "NoConflicts";
  std::string message = "no conflicts found";
  const std::pair<const char*, const char*> conflicts[] = {{"plural", "PluralConflict"}, {"singular", "SingularConflict"}, {"shortNames", "ShortNamesConflict"}, {"kind", "KindConflict"}, {"listKind", "ListKindConflict"}};
  for (const auto& [key, conflict] : conflicts) {
    const Json& name = skidpad::runtime::find(wanted, {key});
    std::vector<std::string> used;
    for (const Json& each : name.is_array() ? name : Json::array({name})) {
      if (each.is_string() && name != skidpad::runtime::find(accepted, {key}) && taken.contains(each.get<std::string>())) used.push_back(in_quotes(each.get<std::string>()) + " is already in use");
    }
    if (!used.empty()) {
      reason = conflict;
      message = used.size() == 1 ? used[0] : "[" + used[0] + ", " + used[1] + "]";
    } else if (!name.is_null()) {
      accepted[key] = name;
    }
  }
  if (wanted.contains("categories")) accepted["categories"] = wanted["categories"];
  const bool good = reason == "NoConflicts";
  status["acceptedNames"] = good ? wanted : accepted;
  if (!status.contains("conditions") || !status["conditions"].is_array()) status["conditions"] = Json::array();
  set_condition(status, "NamesAccepted", good ? "True" : "False", reason.c_str(), message.c_str(), now);
  if (good && !condition_true(definition, "Established") && !trouble_with_authority(skidpad::runtime::find(definition, {"spec", "conversion"})).empty()) {
    set_condition(status, "Established", "False", "InvalidCABundle", "The conversion webhook CABundle is invalid", now);
  } else if (good) {
    set_condition(status, "Established", "True", "InitialNamesAccepted", "the initial names have been accepted", now);
  } else if (!condition_true(definition, "Established")) {
    set_condition(status, "Established", "False", "NotAccepted", "not all names are accepted", now);
  }
  if (definition.contains("status") && definition["status"] == status) return false;
  definition["status"] = std::move(status);
  return true;
}

}  // namespace skidpad::fakes::kube_apiserver
