#include "fakes/kube_apiserver/server/field_owners.hpp"

#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/pod_validation.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/crd/schema_type.hpp"
#include "fakes/kube_apiserver/server/owned_versions.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;

struct Manager {
  std::string name;
  std::string operation;
  std::string api_version;
  std::string subresource;
  std::string time;
  FieldSet fields;
  /// Who applies is the same in all versions of the API.
  bool same_as(const Manager& other) const {
    return name == other.name && operation == other.operation && subresource == other.subresource && (operation == "Apply" || api_version == other.api_version);
  }
  std::string title() const {
    std::string text = "\"" + name + "\"";
    if (!subresource.empty()) text += " with subresource \"" + subresource + "\"";
    if (operation == "Update") text += " using " + api_version;
    return text;
  }
};

struct Conflict {
  std::string who;
  std::vector<std::string> paths;
};

void refuse_conflicts(std::vector<Conflict> conflicts) {
  if (conflicts.empty()) return;
  std::sort(conflicts.begin(), conflicts.end(), [](const Conflict& a, const Conflict& b) { return a.who < b.who; });
  std::size_t count = 0;
  Json causes = Json::array();
  std::string text;
  for (const Conflict& each : conflicts) {
    count += each.paths.size();
    for (const std::string& path : each.paths) causes.push_back({{"reason", "FieldManagerConflict"}, {"message", "conflict with " + each.who}, {"field", path}});
  }
  if (count == 1) {
    text = "conflict with " + conflicts[0].who + ": " + conflicts[0].paths[0];
  } else {
    for (const Conflict& each : conflicts) {
      text += (text.empty() ? "" : "\n") + std::string("conflicts with ") + each.who + ":";
      for (const std::string& path : each.paths) text += "\n- " + path;
    }
  }
  ApiError error(409, "Conflict", "Apply failed with " + std::to_string(count) + (count == 1 ? " conflict: " : " conflicts: ") + text);
  error.details = {{"causes", std::move(causes)}};
  throw error;
}

bool is_field_set(const Json& value) {
  return value.is_object() && std::all_of(value.begin(), value.end(), is_field_set);
}

std::vector<Manager> read_managers(const Json& object) {
  std::vector<Manager> managers;
  for (const Json& entry : list_at(object, {"metadata", "managedFields"})) {
    Manager manager{text_at(entry, {"manager"}), text_at(entry, {"operation"}), text_at(entry, {"apiVersion"}), text_at(entry, {"subresource"}), text_at(entry, {"time"}), find(entry, {"fieldsV1"})};
    if (is_field_set(manager.fields) && !manager.operation.empty()) managers.push_back(std::move(manager));
  }
  return managers;
}

/// A node without children needs no "." to belong to the set.
void drop_lone_dots(FieldSet& set) {
  if (set.size() == 1 && set.contains(".")) set = Json::object();
  for (auto& [key, value] : set.items()) drop_lone_dots(value);
}

/// Leaves out of a set what is kept, or has something below it that is.
void spare(FieldSet& set, const FieldSet& kept) {
  for (auto it = set.begin(); it != set.end();) {
    const auto found = kept.find(it.key());
    if (found == kept.end()) {
      ++it;
      continue;
    }
    it->erase(".");
    spare(*it, *found);
    it = it->empty() ? set.erase(it) : std::next(it);
  }
}

/// Who applies comes before who updates, and within each who wrote first.
void write_managers(Json& object, std::vector<Manager> managers) {
  std::stable_sort(managers.begin(), managers.end(), [](const Manager& a, const Manager& b) {
    return std::tie(a.operation, a.time, a.name, a.api_version, a.subresource) < std::tie(b.operation, b.time, b.name, b.api_version, b.subresource);
  });
  Json list = Json::array();
  for (Manager& manager : managers) {
    if (is_empty(manager.fields)) continue;
    drop_lone_dots(manager.fields);
    Json entry = Json::object();
    entry["manager"] = std::move(manager.name);
    entry["operation"] = std::move(manager.operation);
    entry["apiVersion"] = std::move(manager.api_version);
    entry["fieldsType"] = "FieldsV1";
    entry["fieldsV1"] = std::move(manager.fields);
    if (!manager.time.empty()) entry["time"] = std::move(manager.time);
    if (!manager.subresource.empty()) entry["subresource"] = std::move(manager.subresource);
    list.push_back(std::move(entry));
  }
  if (list.empty()) {
    object["metadata"].erase("managedFields");
  } else {
    object["metadata"]["managedFields"] = std::move(list);
  }
}

Manager& manager_of(std::vector<Manager>& managers, const Manager& wanted) {
  for (Manager& manager : managers) {
    if (manager.same_as(wanted)) return manager;
  }
  managers.push_back(wanted);
  return managers.back();
}

/// What others own of a change. Owners who speak of versions that the object does not have are forgotten. Throws ApiError if it does not fit one.
/// @param difference  in the version of `own`
template <class Action>
void for_others(std::vector<Manager>& managers, const Manager& own, const FieldDifference& difference, OwnedVersions& versions, const Action& action) {
  std::erase_if(managers, [&](Manager& each) {
    if (each.same_as(own)) return false;
    const FieldDifference* const seen = each.api_version == own.api_version ? &difference : versions.difference(each.api_version);
    if (seen != nullptr) action(each, *seen);
    return seen == nullptr;
  });
}

/// Fields that this kind of request cannot set are nobody's.
void strip_reset_fields(FieldSet& set, const Resource& resource, const std::string& subresource) {
  strip_system_fields(set);
  if (resource.kind == "CertificateSigningRequest") set.erase("f:spec");
  if (subresource == "status") {
    set.erase("f:spec");
    if (resource.custom || rules_of(resource).status_spares_metadata || resource.kind == "CustomResourceDefinition") set.erase("f:metadata");
    const char* const spared = resource.kind == "Deployment" ? "f:labels" : resource.kind == "Pod" ? "f:ownerReferences" : "";
    if (set.contains("f:metadata") && set["f:metadata"].erase(spared) != 0 && set["f:metadata"].empty()) set.erase("f:metadata");
  } else if (resource.subresource("status") != nullptr) {
    set.erase("f:status");
  }
}

Json without_managers(Json object) {
  if (!object["metadata"].is_object()) object["metadata"] = Json::object();
  object["metadata"].erase("managedFields");
  return object;
}

Json empty_object(const Type& type) {
  Json object = Json::object();
  canonicalise(object, type, nullptr);
  return object;
}

/// Beyond ten updaters the oldest of each version become one.
void merge_oldest(std::vector<Manager>& managers) {
  constexpr std::ptrdiff_t updaters_max = 10;
  constexpr const char* merged_name = "ancient-changes";
  const auto updates = [](const Manager& manager) { return manager.operation == "Update"; };
  std::ptrdiff_t count = std::count_if(managers.begin(), managers.end(), updates);
  if (count <= updaters_max) return;
  std::stable_sort(managers.begin(), managers.end(), [](const Manager& a, const Manager& b) { return std::tie(a.time, a.name) < std::tie(b.time, b.name); });
  std::map<std::string, std::size_t> first_of_version;
  for (std::size_t i = 0; i < managers.size() && count > updaters_max;) {
    if (!updates(managers[i]) || first_of_version.emplace(managers[i].api_version, i).second) {
      ++i;
      continue;
    }
    Manager& oldest = managers[first_of_version.at(managers[i].api_version)];
    oldest.name = merged_name;
    oldest.subresource.clear();
    oldest.fields = unite(std::move(oldest.fields), managers[i].fields);
    oldest.time = managers[i].time;
    managers.erase(managers.begin() + static_cast<std::ptrdiff_t>(i));
    --count;
  }
}

constexpr const char* last_applied = client::last_applied_annotation;

/// What `kubectl apply` wrote from the client's side and nobody has changed since: `kubectl apply --server-side` may take it over.
FieldSet untouched_since_client_apply(const Json& live, const Type& type) {
  try {  // anybody can write an annotation
    const Json applied = read_json(text_at(live, {"metadata", "annotations", last_applied}));
    if (!applied.is_object()) return Json::object();
    return subtract(field_set_of(applied, type, ""), compare_fields(applied, live, type).changed);
  } catch (const ApiError&) {
    return Json::object();
  } catch (const DecodeError&) {
    return Json::object();
  }
}

/// The annotation as kubectl would have written it.
std::string last_applied_text(Json applied) {
  applied["metadata"].erase("managedFields");
  Json& annotations = applied["metadata"]["annotations"];
  if (annotations.is_object()) annotations.erase(last_applied);
  if (annotations.empty()) applied["metadata"].erase("annotations");
  return as_go_writes(applied) + "\n";
}

/// Brings the annotation, if the object has one, up to date; one that would make annotations too long goes.
void renew_last_applied(Json& object, const std::string& text) {
  if (text_at(object, {"metadata", "annotations", last_applied}).empty()) return;
  Json& annotations = object["metadata"]["annotations"];
  annotations[last_applied] = text;
  if (are_annotations_too_long(annotations)) annotations.erase(last_applied);
}

/// Another version may have stored fields that this one does not have.
bool has_foreign_fields(const Json& object, const Resource& resource) {
  if (object.is_null() || !resource.custom || resource.custom->schemas->size() < 2) return false;
  Json shaped = object;
  FieldComplaints complaints;
  shape_by_schema(shaped, resource.custom->schema, false, &complaints);
  return !complaints.empty();
}

}  // namespace

void keep_wish_for_no_owners(Json& object) {
  const Json& given = find(object, {"metadata", "managedFields"});
  if (given.is_array() && given.empty()) object["metadata"]["managedFields"].push_back(Json::object());
}

void track_fields(Json& object, const Json& old, const std::string& manager, const std::string& subresource, const std::string& time, const Resource& resource) {
  const std::shared_ptr<const Type> type = type_for(resource);
  const Json& given = find(object, {"metadata", "managedFields"});
  const bool cleared = subresource.empty() && given.is_array() && given.size() == 1 && text_at(given[0], {"operation"}).empty();
  std::vector<Manager> managers;
  if (!cleared && subresource.empty()) managers = read_managers(object);  // a client may set them
  if (!cleared && managers.empty()) managers = read_managers(old);
  if (!object["metadata"].is_object()) object["metadata"] = Json::object();
  object["metadata"].erase("managedFields");
  if (has_foreign_fields(old, resource)) return;   // the real server fails to compare them, and gives up the owners
  if (managers.empty() && !old.is_null()) return;  // once cleared, owners are noted again from the next apply on
  // The old object's managers are still in it, and come out as removed: stripped with the other fields that nobody owns.
  FieldDifference difference = old.is_null() ? compare_fields(empty_object(*type), object, *type) : compare_fields(old, object, *type);
  strip_reset_fields(difference.changed, resource, subresource);
  strip_reset_fields(difference.removed, resource, subresource);
  const Manager own{manager, "Update", resource.api_version(), subresource, time, Json::object()};
  OwnedVersions versions(resource, old, object);
  try {
    for_others(managers, own, difference, versions, [](Manager& each, const FieldDifference& seen) { each.fields = subtract(subtract(std::move(each.fields), seen.changed), seen.removed); });
  } catch (const ApiError&) {
    return;  // an object that does not fit the version of some owner has none from then on
  }
  if (!is_empty(difference.changed) || !is_empty(difference.removed)) {
    const bool known = std::any_of(managers.begin(), managers.end(), [&](const Manager& each) { return each.same_as(own); });
    if (known || !is_empty(difference.changed)) {
      Manager& self = manager_of(managers, own);
      self.fields = subtract(unite(std::move(self.fields), difference.changed), difference.removed);
      if (!is_empty(difference.changed)) self.time = time;  // not for a removal, which the server may undo: the update then changes nothing
    }
  }
  merge_oldest(managers);
  write_managers(object, std::move(managers));
}

bool is_owned(const Json& object, const std::string& path) {
  const std::vector<Manager> managers = read_managers(object);
  return std::any_of(managers.begin(), managers.end(), [&](const Manager& each) {
    const Json* field = &each.fields;
    for (std::size_t start = 1; start < path.size();) {
      const std::size_t end = std::min(path.find('.', start), path.size());
      field = &find(*field, {"f:" + path.substr(start, end - start)});
      start = end + 1;
    }
    return field->is_object();
  });
}

void apply_replicas(Json& object, const Json& old, const Request& request) {
  const FieldSet replicas = {{"f:spec", {{"f:replicas", Json::object()}}}};
  std::vector<Manager> managers = read_managers(old);
  if (!is_owned(old, ".spec.replicas")) managers.push_back(Manager{"before-first-apply", "Update", "autoscaling/v1", "scale", "", replicas});
  const Manager own{query_value(request.query, "fieldManager"), "Apply", request.resource->api_version(), "scale", "", replicas};
  std::vector<Conflict> conflicts;
  for (Manager& each : managers) {
    const FieldSet common = intersect(each.fields, replicas);
    if (each.same_as(own) || is_empty(common) || object == old) continue;
    if (!query_flag(request.query, "force")) {
      Manager shown = each;
      shown.api_version = "autoscaling/v1";  // all are seen through the Scale
      conflicts.push_back({shown.title(), paths_of(common)});
    }
    each.fields = subtract(std::move(each.fields), common);
  }
  refuse_conflicts(conflicts);
  manager_of(managers, own);
  write_managers(object, std::move(managers));
}

const Type* type_seen(const Request& request, const Resource& resource) {
  if (!request.has_own_kind()) return resource.type;
  const auto [group, version] = request.own_version();
  return Schema::instance().find((group.empty() ? "core" : group.substr(0, group.find('.'))) + "." + version + "." + request.sub->kind);
}

void own_asked(Json& asked, const Request& request, const std::string& now) {
  Resource resource;
  std::tie(resource.group, resource.version) = request.own_version();
  resource.kind = request.sub->kind;
  resource.type = type_seen(request, resource);
  track_fields(asked, Json(), request.manager(), request.info.subresource, now, resource);
}

void disown(Json& object, const std::string& path, const std::string& subresource) {
  FieldSet field = Json::object();
  for (std::size_t end = path.size(); end != std::string::npos && end > 0;) {
    const std::size_t dot = path.rfind('.', end - 1);
    field = {{"f:" + path.substr(dot + 1, end - dot - 1), std::move(field)}};
    end = dot;
  }
  std::vector<Manager> managers = read_managers(object);
  for (Manager& each : managers) {
    if (each.subresource == subresource) each.fields = subtract(std::move(each.fields), field);
  }
  write_managers(object, std::move(managers));
}

AppliedConfiguration::AppliedConfiguration(const Request& request, Json applied, std::string now) : request_(request), applied_(std::move(applied)), now_(std::move(now)), type_(type_for(*request.resource)) {
  const Resource& resource = *request.resource;
  if (query_value(request.query, "fieldManager") == "kubectl") applied_text_ = last_applied_text(applied_);
  title_ = text_at(applied_, {"metadata", "namespace"}) + "/" + text_at(applied_, {"metadata", "name"}) + "; " + (resource.group.empty() ? "/" : "") + resource.api_version() + ", Kind=" + resource.kind;
  own_fields_ = field_set_of(applied_, *type_, "failed to create typed patch object (" + title_ + "): ");
  strip_reset_fields(own_fields_, resource, request.info.subresource);
  drop_lone_dots(own_fields_);
  applied_["metadata"].erase("creationTimestamp");
}

Json AppliedConfiguration::as_new() const { return merge(empty_object(*type_), false); }

Json AppliedConfiguration::merge(const Json& live, bool exists) const {
  const Resource& resource = *request_.resource;
  const std::string manager_name = query_value(request_.query, "fieldManager");
  const bool force = query_flag(request_.query, "force");
  const Manager own{manager_name, "Apply", resource.api_version(), request_.info.subresource, now_, own_fields_};
  std::vector<Manager> managers = read_managers(live);
  const Json before = without_managers(live);
  if (exists && managers.empty()) {
    FieldSet all = compare_fields(empty_object(*type_), before, *type_).changed;
    strip_reset_fields(all, resource, request_.info.subresource);
    managers.push_back(Manager{"before-first-apply", "Update", resource.api_version(), "", now_, std::move(all)});
  }
  Json next = merge_applied(before, applied_, *type_);
  FieldSet others = Json::object();
  FieldSet dropped = Json::object();
  for (const Manager& each : managers) {
    if (each.same_as(own)) {
      if (each.api_version != own.api_version) check_fits_version(next, resource, each.api_version, "failed to prune fields: failed to convert merged object to last applied version: ");
      if (each.api_version == own.api_version || resource.custom) dropped = subtract(each.fields, own_fields_);  // fields of another version have other names
    } else {
      others = unite(std::move(others), each.fields);
    }
  }
  spare(dropped, unite(others, own_fields_));
  remove_fields(next, dropped, *type_);
  FieldDifference difference = compare_fields(before, next, *type_);
  strip_reset_fields(difference.changed, resource, request_.info.subresource);
  difference.removed = subtract(std::move(difference.removed), own_fields_);  // what is applied empty is still there
  std::vector<Conflict> conflicts;
  const FieldSet free = manager_name == "kubectl" && !force ? untouched_since_client_apply(before, *type_) : Json::object();
  OwnedVersions versions(resource, before, next);
  for_others(managers, own, difference, versions, [&](Manager& each, const FieldDifference& seen) {
    const FieldSet common = intersect(each.fields, seen.changed);
    const FieldSet refused = force ? Json::object() : subtract(common, free);
    if (!is_empty(refused)) conflicts.push_back({each.title(), paths_of(refused)});
    each.fields = subtract(subtract(std::move(each.fields), common), seen.removed);
  });
  refuse_conflicts(std::move(conflicts));
  bool noted = false;
  for (Manager& each : managers) {
    if (!each.same_as(own)) continue;
    noted = true;
    if (each.fields == own_fields_ && next == before) continue;  // nothing new: its time stays
    each.fields = own_fields_;
    each.time = now_;
    each.api_version = own.api_version;
  }
  if (!noted) {
    managers.push_back(own);
    if (exists && next == before) managers.back().time.clear();
  }
  next["metadata"]["name"] = request_.info.name;
  if (!applied_text_.empty()) renew_last_applied(next, applied_text_);
  write_managers(next, managers);
  return next;
}

}  // namespace skidpad::fakes::kube_apiserver
