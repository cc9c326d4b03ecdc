#include "fakes/kube_apiserver/server/object_writer.hpp"

#include "fakes/kube_apiserver/api/conversion.hpp"
#include "fakes/kube_apiserver/api/defaults.hpp"
#include "fakes/kube_apiserver/api/object_warnings.hpp"
#include "fakes/kube_apiserver/api/pod_confinement.hpp"
#include "fakes/kube_apiserver/api/validation.hpp"
#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/crd/definition_validation.hpp"
#include "fakes/kube_apiserver/server/answers.hpp"
#include "fakes/kube_apiserver/server/api_services.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"
#include "fakes/kube_apiserver/server/flow_control.hpp"
#include "fakes/kube_apiserver/server/flow_schema_upkeep.hpp"
#include "fakes/kube_apiserver/server/limits.hpp"
#include "fakes/kube_apiserver/server/revision_data.hpp"
#include "fakes/kube_apiserver/server/yaml_body.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::list_at;
using runtime::text_at;
using namespace std::chrono_literals;

constexpr std::size_t name_length_max = 63;
constexpr std::size_t suffix_length = 5;

/// Owner references that name one object twice are merged, with a warning.
void drop_duplicate_owners(Request& request, Json& object) {
  const auto owners = object["metadata"].find("ownerReferences");
  if (owners == object["metadata"].end() || !owners->is_array()) return;
  Json kept = Json::array();
  std::string doubled;
  for (const Json& owner : *owners) {
    if (std::find(kept.begin(), kept.end(), owner) == kept.end()) {
      kept.push_back(owner);
    } else {
      doubled += (doubled.empty() ? "" : ", ") + text_at(owner, {"uid"});
    }
  }
  if (doubled.empty()) return;
  *owners = std::move(kept);
  request.warnings.push_back(
      ".metadata.ownerReferences contains duplicate entries; API server dedups owner references in 1.20+, and may reject such requests as "
      "early as "
      "1.24; please fix your requests; duplicate UID(s) observed: " +
      doubled);
}

/// The server counts a DaemonSet's template generations in an annotation. The client that writes the object owns that field.
void note_template_generation(Json& object, const Resource& resource) {
  if (resource.kind == "DaemonSet" && !resource.custom) object["metadata"]["annotations"].emplace(template_generation, "0");
}

/// A Job without labels gets those of its pod template, including the ones that the server adds. The client that writes the Job owns them.
/// @return whether it copied any labels
bool label_as_template(Json& object, const Resource& resource) {
  if (resource.kind != "Job" || resource.custom || !find(object, {"metadata", "labels"}).empty()) return false;
  const Json& labels = find(object, {"spec", "template", "metadata", "labels"});
  if (labels.is_object()) object["metadata"]["labels"] = labels;
  return labels.is_object();
}

/// A dry run allocates no cluster IP or node ports. The real server returns the base address of the range, and ports that follow the
/// requested ones or lie above the usual range.
void show_as_untaken(Json& spec, const Json& asked, const std::string& range) {
  if (text_at(asked, {"clusterIP"}).empty() && !text_at(spec, {"clusterIP"}).empty()) {
    spec["clusterIP"] = range.substr(0, range.find('/'));
    spec["clusterIPs"] = Json::array({spec["clusterIP"]});
  }
  std::int64_t last = 0;  // the highest node port requested or returned so far
  const auto next = [&last] { return last = (last == 0 ? 32768 : last) + 1; };
  std::map<std::int64_t, std::int64_t> shown;
  const Json& wanted = list_at(asked, {"ports"});
  for (std::size_t i = 0; i < list_at(spec, {"ports"}).size(); ++i) {
    Json& port = spec["ports"][i];
    if (!port.contains("nodePort")) continue;
    const std::int64_t number = runtime::integer_at(port, {"port"});
    std::int64_t& node_port = shown[number];
    for (const Json& each : wanted) {  // a port number with two protocols gets one node port
      if (node_port == 0 && runtime::integer_at(each, {"port"}) == number) node_port = runtime::integer_at(each, {"nodePort"});
    }
    last = std::max(last, node_port);
    if (node_port == 0) node_port = next();
    const std::int64_t own = runtime::integer_at(wanted[i], {"nodePort"});
    port["nodePort"] = own != 0 ? own : node_port;
    last = std::max(last, own);
  }
  if (spec.contains("healthCheckNodePort") && !asked.contains("healthCheckNodePort")) spec["healthCheckNodePort"] = next();
}

/// The current object in the request's version. If it is stored in another version, `converted` holds the result.
const Json& seen_before(const ObjectPtr& present, const Resource& resource, Json& converted) {
  if (!stored_differently(resource)) return present->value();
  converted = present->value();
  from_storage(converted, resource);
  return converted;
}

void throw_if_any(const FieldErrors& errors, const Resource& resource, const Json& object) {
  // Events of both API groups are one kind internally: the older, core one.
  const std::string group = resource.kind == "Event" ? "" : resource.group;
  if (!errors.empty()) throw invalid(group, resource.kind, text_at(object, {"metadata", "name"}), errors);
}

void add_definition_errors(const Json& object, const Json& old, const Resource& resource, FieldErrors& errors) {
  if (resource.kind != "CustomResourceDefinition" || resource.custom) return;
  for (FieldError& error : definition_errors(object, old)) errors.push_back(std::move(error));
}

constexpr int attempts_max = 10;

}  // namespace

/// Sets a new object's namespace, UID, creation time and generated name. A webhook may already have named it.
void ObjectWriter::identify(Request& request, Json& object) {
  const Resource& resource = *request.resource;
  Json& metadata = object["metadata"];
  const std::string home = text_at(metadata, {"namespace"}, request.info.object_namespace);
  if (resource.namespaced && home != request.info.object_namespace) {
    throw bad_request("the namespace of the provided object does not match the namespace sent on the request");
  }
  if (resource.namespaced) metadata["namespace"] = home;
  metadata["uid"] = context_.random.uuid();
  metadata["creationTimestamp"] = context_.now_text();
  const std::string prefix = text_at(metadata, {"generateName"});
  if (text_at(metadata, {"name"}).empty() && !prefix.empty()) {
    metadata["name"] = prefix.substr(0, name_length_max - suffix_length) + context_.random.name_suffix(suffix_length);
    if (resource.kind == "Namespace") metadata["labels"]["kubernetes.io/metadata.name"] = metadata["name"];  // no manager owns this label
  }
  request.info.name = text_at(metadata, {"name"});
}

Task<ObjectPtr> ObjectWriter::create(Request& request, Json object) {
  const Resource& resource = *request.resource;
  Json& metadata = object["metadata"];
  // An update or apply that creates the object may carry a resourceVersion.
  const bool is_plain_create = request.http.method == "POST" && !request.dry_run;
  if (is_plain_create && !text_at(metadata, {"resourceVersion"}).empty()) {
    throw plain_error("resourceVersion should not be set on objects to be created");
  }
  if (resource.kind == "LimitRange" && resource.group.empty() && text_at(metadata, {"name"}).empty() &&
      text_at(metadata, {"generateName"}).empty()) {
    metadata["name"] = context_.random.uuid();
    request.info.name = metadata["name"];
  }
  for (const char* key : {"deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "resourceVersion"}) metadata.erase(key);
  metadata.erase("uid");
  metadata.erase("creationTimestamp");
  if (!resource.custom) metadata["creationTimestamp"] = nullptr;
  const bool labelled_as_template = label_as_template(object, resource);
  if (!request.applying) {
    normalise(object, resource);  // a Secret's stringData is owned as keys of its data
    note_template_generation(object, resource);
    for (const Json::json_pointer& place : request.empty_lists) object[place] = Json::array();
    track_fields(object, Json(), request.manager(), request.info.subresource, context_.now_text(), resource);
    for (const Json::json_pointer& place : request.empty_lists) object[place] = nullptr;
  }
  co_await admission_.complete_new(request, object);
  identify(request, object);
  prepare_for_create(object, resource, request.user);
  if (resource.kind == "Pod" && resource.group.empty() && context_.is_at_least(33)) object["metadata"]["generation"] = 1;
  if (resource.kind == "Pod" && resource.group.empty()) {
    for (std::string& warning : settle_armor(object)) request.warnings.push_back(std::move(warning));
  }
  if (labelled_as_template) {
    object["metadata"].erase("labels");
    (void)label_as_template(object, resource);
  }
  stamp_times(object, Json(), resource, context_.now_text());
  drop_duplicate_owners(request, object);
  const bool is_service = resource.kind == "Service" && resource.group.empty();
  std::vector<std::string> warnings;  // for a Service, only once it has its addresses
  if (resource.custom) {
    check_custom(object, Json(), resource);
    make_whole(object);
  } else {
    FieldErrors errors = validate_create(object, resource);
    add_definition_errors(object, Json(), resource, errors);
    check_fixed_flow_control(object, resource, errors);
    throw_if_any(errors, resource, object);
  }
  warnings = object_warnings(object, Json(), resource);
  const auto warn = [&] { request.warnings.insert(request.warnings.end(), warnings.begin(), warnings.end()); };
  if (!is_service) warn();
  if (resource.kind == "CustomResourceDefinition") CustomResources::prepare_definition(object, Json());
  co_await admission_.judge_new(request, object);
  if (resource.kind == "APIService") say_whether_available(object, context_.now_text());
  (void)label_as_template(object, resource);
  if (resource.kind == "FlowSchema" && request.jointly) (void)say_whether_dangling(object, true, context_.now_text());
  to_storage(object, resource);
  note_data_text(object, request);
  const std::string name = request.info.name;
  const std::string key = request.key();
  if (request.dry_run) {
    co_await context_.store.wait_until_fresh();
    if (context_.store.cached(key)) throw already_exists(resource, name);
    if (is_service) {
      const Json asked = object["spec"];
      (void)co_await services_.extras(&object, nullptr, true);
      warn();
      show_as_untaken(object["spec"], asked, context_.options.service_range);
    }
    co_return StoredObject::without_version(key, std::move(object));
  }
  ObjectPtr made;
  if (is_service) {
    made = co_await services_.create(request, std::move(object));
    warn();
  } else {
    WriteExtras extras;
    if (resource.plural == "events") extras.etcd_lease = co_await event_lease();
    extras.jointly = request.jointly;
    made = co_await context_.store.create(key, std::move(object), std::move(extras));
  }
  if (made) co_return made;
  const ObjectPtr taken = co_await context_.store.read(key);
  ApiError error = already_exists(resource, name);
  if (taken && !find(taken->value(), {"metadata", "deletionTimestamp"}).is_null()) {
    error.message = "object is being deleted: " + error.message;
  }
  throw error;
}

/// The client's object with the server's defaults and with managedFields recorded. This is what mutating webhooks see.
Json ObjectWriter::prepared(Request& request, const ObjectPtr& present, Json object) {
  const Resource& resource = *request.resource;
  Json converted;
  const Json& old = seen_before(present, resource, converted);
  Json& metadata = object["metadata"];
  metadata["namespace"] = resource.namespaced ? Json(request.info.object_namespace) : Json();
  if (!resource.namespaced) metadata.erase("namespace");
  if (resource.kind == "Pod" && !resource.custom && request.sub == nullptr) {
    admission_.add_default_tolerations(object);
    for (const char* key : {"priority", "preemptionPolicy"}) {  // set by the server when the pod was created
      const Json& before = find(old, {"spec", key});
      if (!before.is_null() && find(object, {"spec", key}).is_null()) object["spec"][key] = before;
    }
  }
  normalise(object, resource);
  (void)label_as_template(object, resource);
  if (request.info.subresource == "ephemeralcontainers") {  // the real server records no field owners here
    metadata.erase("managedFields");
    if (const Json& before = find(old, {"metadata", "managedFields"}); before.is_array()) metadata["managedFields"] = before;
  } else if (!request.applying) {
    note_template_generation(object, resource);
    track_fields(object, old, request.manager(), request.info.subresource, context_.now_text(), resource);
  }
  return object;
}

/// Checks preconditions, sets the server's own fields and validates. Removes the object if its last finalizer is gone.
Change ObjectWriter::changed(Request& request, const ObjectPtr& present, Json object) {
  const Resource& resource = *request.resource;
  const std::string& name = request.info.name;
  const Rules& rules = rules_of(resource);
  Json& metadata = object["metadata"];
  const std::string uid = text_at(metadata, {"uid"});
  const std::string version = text_at(metadata, {"resourceVersion"});
  const std::string present_uid = text_at(present->value(), {"metadata", "uid"});
  if (!version.empty() && version.find_first_not_of("0123456789") != std::string::npos) {
    throw plain_error("strconv.ParseUint: parsing " + in_quotes(version) + ": invalid syntax");
  }
  if (!uid.empty() && uid != present_uid && request.http.method == "PATCH") {
    const FieldError error = invalid_text("metadata.uid", uid, "field is immutable");
    throw invalid(resource.group, resource.kind, name, {error, error});
  }
  if (!uid.empty() && uid != present_uid) throw uid_conflict(resource, name, present->key(), uid, present_uid);
  if (version.empty() || version == "0") {
    const bool direct = request.http.method == "PUT";
    if (direct && !rules.unconditional_update) {
      throw invalid(resource.group, resource.plural, name,
                    {invalid_value("metadata.resourceVersion", "0x0", "must be specified for an update")});
    }
  } else if (version != std::to_string(present->revision())) {
    throw conflict(resource, name, object_modified);
  }
  const Json& leaving = find(object, {"metadata", "deletionTimestamp"});
  if (leaving.is_string() && find(present->value(), {"metadata", "deletionTimestamp"}).is_null()) {
    runtime::WallTime time;
    std::string shown =
        runtime::parse_rfc3339(leaving.get<std::string>(), time) ? runtime::format_rfc3339(time) : leaving.get<std::string>();
    if (shown.size() == 20) shown = shown.substr(0, 10) + " " + shown.substr(11, 8) + " +0000 UTC";
    const FieldError error = invalid_value("metadata.deletionTimestamp", shown, "field is immutable");
    throw invalid(resource.group, resource.kind, name, {error, error});
  }
  Json converted;
  const Json& old = seen_before(present, resource, converted);
  Json owners = find(object, {"metadata", "managedFields"}).is_array() ? std::move(metadata["managedFields"]) : Json();
  prepare_for_update(object, old, resource, request.info.subresource);
  if (resource.kind == "Pod" && resource.group.empty() && context_.is_at_least(33) && find(object, {"spec"}) != find(old, {"spec"})) {
    object["metadata"]["generation"] = runtime::integer_at(old, {"metadata", "generation"}) + 1;
  }
  stamp_times(object, old, resource, context_.now_text());
  if (owners.is_array()) object["metadata"]["managedFields"] = std::move(owners);
  object["metadata"]["resourceVersion"] = std::to_string(present->revision());
  if (resource.custom) {
    check_custom(object, old, resource, request.info.subresource == "status", &request.warnings);
    make_whole(object);
  } else {
    FieldErrors errors = validate_update(object, old, resource, request.info.subresource);
    if (rewrites_data(request, object, present->value())) {
      errors.push_back(invalid_value("data", "runtime.RawExtension{}", "field is immutable"));
    }
    add_definition_errors(object, old, resource, errors);
    if (request.info.subresource.empty()) check_fixed_flow_control(object, resource, errors);
    throw_if_any(errors, resource, object);
  }
  if (request.sub == nullptr) {
    for (std::string& warning : object_warnings(object, old, resource)) request.warnings.push_back(std::move(warning));
  }
  admission_.judge_change(request, object, old);
  if (resource.kind == "CustomResourceDefinition") CustomResources::prepare_definition(object, old, request.info.subresource == "status");
  (void)label_as_template(object, resource);
  to_storage(object, resource);
  keep_data_text(object, present->value());
  const bool going = !find(object, {"metadata", "deletionTimestamp"}).is_null();
  if (going && runtime::list_at(object, {"metadata", "finalizers"}).empty()) {
    const std::int64_t grace = runtime::integer_at(object, {"metadata", "deletionGracePeriodSeconds"});
    const bool had = !runtime::list_at(old, {"metadata", "finalizers"}).empty();
    const bool namespace_done = resource.kind == "Namespace" && runtime::list_at(object, {"spec", "finalizers"}).empty();
    if (resource.kind == "Namespace" ? namespace_done : had && grace == 0) return Change::removal(std::move(object));
  }
  return Change(std::move(object));
}

Task<ObjectPtr> ObjectWriter::change(Request& request, std::function<Json(const ObjectPtr& present)> wanted) {
  Edit edit;
  edit.wanted = [this, &request, wanted = std::move(wanted)](const ObjectPtr& present) {
    if (!present) throw not_found(*request.resource, request.info.name);
    return prepared(request, present, wanted(present));
  };
  edit.checked = [this, &request](const ObjectPtr& present, Json object) { return changed(request, present, std::move(object)); };
  edit.shown = [&request](const Json& stored) { return in_version(request, stored); };
  co_return co_await write(request, std::move(edit));
}

Task<ObjectPtr> ObjectWriter::write(Request& request, Edit edit) {
  if (webhooks_.any() || may_need_more(context_, request)) co_return co_await write_with_others(request, std::move(edit));
  Mutation mutation = [&edit](const ObjectPtr& present) { return edit.checked(present, edit.wanted(present)); };
  co_return co_await write_directly(request, std::move(mutation));
}

Task<ObjectPtr> ObjectWriter::write_directly(Request& request, Mutation mutation) {
  const Resource& resource = *request.resource;
  if (request.dry_run) {
    const ObjectPtr present = co_await context_.store.read(request.key());
    Change change = mutation(present);
    Json value = std::move(change.value);
    if (!present) {
      value["metadata"].erase("resourceVersion");
      co_return StoredObject::without_version(request.key(), std::move(value));
    }
    if (resource.kind == "Service" && resource.group.empty() && request.info.subresource.empty()) {
      const Json asked = value["spec"];
      (void)co_await services_.extras(&value, &present->value(), true);
      show_as_untaken(value["spec"], asked, context_.options.service_range);
    }
    co_return StoredObject::from_value(request.key(), std::move(value), present->revision());
  }
  if (resource.kind == "Service" && resource.group.empty() && request.info.subresource.empty()) {
    co_return co_await services_.update(request, std::move(mutation));
  }
  WriteExtras extras;
  if (resource.plural == "events") extras.etcd_lease = co_await event_lease();
  std::string key = request.key();
  co_return co_await context_.store.update(std::move(key), std::move(mutation), std::move(extras));
}

/// Writes a change that involves webhooks or quotas. It is computed from the current object, and written only if that is still unchanged.
Task<ObjectPtr> ObjectWriter::write_with_others(Request& request, Edit edit) {
  const Resource& resource = *request.resource;
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    std::string key = request.key();
    const ObjectPtr present = co_await context_.store.read(std::move(key));
    Json wanted = edit.wanted(present);
    const Json old = edit.shown(present->value());
    wanted = co_await webhooks_.mutate(request, "UPDATE", std::move(wanted), old);
    Change change = edit.checked(present, std::move(wanted));
    const Json judged = edit.shown(change.value);
    co_await webhooks_.admit(request, "UPDATE", judged, old);
    if (may_need_more(context_, request)) co_await admit_further_usage(context_, request, judged, old);
    bool raced = false;
    Mutation exact = [&](const ObjectPtr& now) -> Change {
      raced = (now ? now->revision() : 0) != (present ? present->revision() : 0);
      if (raced) throw conflict(resource, request.info.name, object_modified);
      return change;
    };
    std::optional<ApiError> failure;
    ObjectPtr written;
    try {
      written = co_await write_directly(request, std::move(exact));
    } catch (const ApiError& error) {
      failure.emplace(error);
    }
    if (!failure) co_return written;
    if (!raced) throw *failure;
  }
  throw conflict(resource, request.info.name, object_modified);
}

/// Events share etcd leases: a new lease every minute or every thousand Events.
Task<client::EtcdLeaseId> ObjectWriter::event_lease() {
  if (event_lease_.id != client::no_etcd_lease && context_.runtime.now() < event_lease_.until && event_lease_.uses < 1000) {
    ++event_lease_.uses;
    co_return event_lease_.id;
  }
  auto granted =
      co_await context_.store.etcd().lease_grant(std::chrono::duration_cast<std::chrono::seconds>(context_.options.event_ttl + 60s));
  if (!granted) throw plain_error(granted.error().message);
  event_lease_.id = granted.value().id;
  event_lease_.until = context_.runtime.now() + 60s;
  event_lease_.uses = 1;
  co_return event_lease_.id;
}

}  // namespace skidpad::fakes::kube_apiserver
