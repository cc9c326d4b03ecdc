#include "harness/operators/running/object_log.hpp"

#include "harness/operators/running/secret_parts.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::operators {

using client::ObjectPointer;
using history::ObjectLife;
using runtime::list_at;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

std::string resource_in_group(const std::string& plural, const std::string& group) { return group.empty() ? plural : plural + "." + group; }
std::string logged_name(const std::string& resource, const Json& object) { return resource + " " + client::key_of(object); }

/// @param value  of a Secret, in base64
std::string lasting_part_of(const std::string& value) {
  return without_addresses_and_times(runtime::base64_decoded(value, runtime::Base64::lenient).value_or(value));
}

/// The status of such a pod changes at every restart.
bool keeps_crashing(const Json& pod) {
  for (const char* const list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Json& status : list_at(pod, {"status", list})) {
      if (runtime::integer_at(status, {"restartCount"}) >= 3) return true;
    }
  }
  return false;
}

}  // namespace

void ObjectLog::start() {
  using namespace client::types;
  for (const auto* const type : {&pods, &persistent_volume_claims, &deployments, &replica_sets, &stateful_sets, &daemon_sets, &jobs}) {
    follow(*type, true);
  }
  if (run_.driver.existing() == nullptr) {
    for (const auto* const type : {&nodes, &persistent_volumes, &services, &config_maps, &secrets}) follow(*type, true);
    follow(custom_resource_definitions, false);
  }
  run_.tasks.spawn("written objects", follow_written());
}

void ObjectLog::begin_step(std::int64_t step) {
  step_ = step;
  activity_.begin_step(run_.now());
}

void ObjectLog::note_controller(const history::CallsBegan& began) {
  controllers_.insert(client::make_key(began.namespace_name, began.deployment));
}

ObjectLog::Written& ObjectLog::written(const std::string& resource, const std::string& namespace_name, const std::string& name) {
  const std::string key = client::make_key(resource == "namespaces" ? "" : namespace_name, name);
  namespaces_.insert(namespace_name);
  sources_.try_emplace(resource);
  if (!objects_.contains(resource + " " + key)) just_written_.emplace(resource, key);
  return written_[resource + " " + key];
}

void ObjectLog::note_write(const history::ControllerCall& call, bool is_periodic) {
  Written& entry = written(resource_in_group(call.resource, call.group), call.namespace_name, call.name);
  entry.by_controller = true;
  entry.is_new = entry.is_new || (call.status == 201 && call.subresource.empty());
  entry.is_periodic = entry.is_periodic || is_periodic;
}

void ObjectLog::note_step_on(const client::ResourceType& type, const Json& object, bool is_new) {
  if (type == client::types::leases || type.plural == "events") return;
  Written& entry = written(resource_in_group(type.plural, type.group), client::namespace_of(object), client::name_of(object));
  entry.by_step = true;
  entry.is_new = entry.is_new || is_new;
}

/// A watch may report an object before the write that makes the object matter is known.
Task<void> ObjectLog::follow_written() {
  scenario::KindResolver kinds(*run_.admin);
  for (;;) {
    co_await run_.runtime.sleep_for(100ms);
    activity_.advance(run_.now());
    const auto batch = std::exchange(just_written_, {});
    for (const auto& entry : batch) {
      if (const auto& informer = sources_[entry.first].informer) {
        if (const ObjectPointer object = informer->store().find(entry.second)) see(entry.first, object, false);
        continue;
      }
      const auto type = co_await kinds.resolve(entry.first, "");
      if (type) follow(type.value(), false);
      else if (!scenario::is_bad_kind(type.error())) just_written_.insert(entry);
    }
  }
}

void ObjectLog::follow(const client::ResourceType& type, bool is_common) {
  const std::string resource = resource_in_group(type.plural, type.group);
  Source& source = sources_[resource];
  source.is_common = source.is_common || is_common;
  if (source.informer) return;
  source.informer =
      std::make_unique<client::Informer>(*run_.admin, type, client::InformerOptions{.backoff_first = 100ms, .backoff_max = 500ms});
  client::InformerHandler handler;
  handler.added = [this, resource, &source](const ObjectPointer& object) {
    see(resource, object, source.is_common || source.informer->has_synced());
  };
  handler.updated = [this, resource](const ObjectPointer&, const ObjectPointer& object) { see(resource, object, false); };
  handler.deleted = std::bind_front(&ObjectLog::see_removal, this, resource);
  source.informer->add_handler(std::move(handler));
  run_.tasks.spawn("log of " + resource, source.informer->run());
}

/// The stored version needs no conversion webhook, which is down whenever its controller is.
void ObjectLog::follow_defined(const Json& definition) {
  if (run_.driver.existing() != nullptr || client::condition_status(definition, "Established") != "True") return;
  const Json& spec = runtime::find(definition, {"spec"});
  std::string chosen;
  for (const Json& version : list_at(spec, {"versions"})) {
    if (runtime::bool_at(version, {"served"}) && (chosen.empty() || runtime::bool_at(version, {"storage"}))) {
      chosen = text_at(version, {"name"});
    }
  }
  const client::Scope scope = text_at(spec, {"scope"}) == "Cluster" ? client::Scope::cluster : client::Scope::namespaced;
  if (!chosen.empty()) {
    follow({text_at(spec, {"group"}), chosen, text_at(spec, {"names", "plural"}), text_at(spec, {"names", "kind"}), scope}, true);
  }
}

/// Whether the object runs a controller, serves its leader election, or belongs to the run's own traffic.
bool ObjectLog::is_machinery(const std::string& resource, const Json& object) const {
  const std::string& name = client::name_of(object);
  const std::string owner = text_at(client::controller_of(object), {"name"});
  const auto is_controller = [&](const std::string& deployment) {
    return controllers_.contains(client::make_key(client::namespace_of(object), deployment));
  };
  if (resource == "deployments.apps") return is_controller(name);
  if (resource == "replicasets.apps") return is_controller(owner);
  if (resource == "pods") {
    return client::labels_of(object).contains("pod-template-hash") && is_controller(owner.substr(0, owner.rfind('-')));
  }
  if (client::annotations_of(object).contains("control-plane.alpha.kubernetes.io/leader")) return true;
  const bool is_register = !run_.plan.scenario.workload.traffic.empty() && name.starts_with("api-") &&
                           name.find_first_not_of("0123456789-", 3) == std::string::npos;
  return resource == "configmaps" && (name == "kube-root-ca.crt" || name == "skidpad-probe" || is_register);
}

bool ObjectLog::matters(const std::string& resource, const Json& object) const {
  if (is_machinery(resource, object)) return false;
  if (written_.contains(logged_name(resource, object))) return true;
  const Source& source = sources_.at(resource);
  if (!source.is_common) return false;
  for (const Json& owner : list_at(object, {"metadata", "ownerReferences"})) {
    if (text_at(owner, {"kind"}) != "Node" && uids_.contains(text_at(owner, {"uid"}))) return true;
  }
  const std::string& place = client::namespace_of(object);
  if (source.informer->type().group.find('.') != std::string::npos) return true;
  return place != "kube-system" && place != "kube-public" && (run_.driver.existing() == nullptr || namespaces_.contains(place));
}

void ObjectLog::see(const std::string& resource, const ObjectPointer& object, bool is_new) {
  if (sources_.at(resource).informer->type() == client::types::custom_resource_definitions) follow_defined(*object);
  const std::string name = logged_name(resource, *object);
  if (!objects_.contains(name) && !matters(resource, *object)) return;
  if (resource == "secrets") form_.add_secret(*object);
  else if (run_.plan.scenario.trial) form_.add_credentials(*object);
  const ObjectPointer before = std::exchange(objects_[name], {resource, object}).object;
  const Written how = written_.contains(name) ? written_.at(name) : Written();
  uids_.insert(client::uid_of(*object));
  if (!before && (is_new || how.is_new)) record(ObjectLife::created, resource, *object);
  if (client::is_deleting(*object) && !(before && client::is_deleting(*before))) record(ObjectLife::marked, resource, *object);
  if (before && resource == "secrets") record_replaced_values(*before, *object);
  if (how.is_periodic || (resource == "pods" && keeps_crashing(*object))) return;
  if (before) activity_.note_update(run_.now(), name, before, object);
  else activity_.note(run_.now(), name, ObjectLife::created);
}

void ObjectLog::see_removal(const std::string& resource, const ObjectPointer& object) {
  const std::string name = logged_name(resource, *object);
  if (!objects_.contains(name)) see(resource, object, false);
  if (objects_.erase(name) == 0) return;
  uids_.erase(client::uid_of(*object));
  record(ObjectLife::removed, resource, *object);
  if (!written_.contains(name) || !written_.at(name).is_periodic) activity_.note(run_.now(), name, ObjectLife::removed);
}

void ObjectLog::record(const char* change, const std::string& resource, const Json& object) {
  if (!run_.plan.scenario.trial) return;
  ObjectLife life{.change = change,
                  .step = step_,
                  .resource = resource,
                  .namespace_name = client::namespace_of(object),
                  .name = client::name_of(object)};
  life.generate_name = text_at(object, {"metadata", "generateName"});
  life.uid = client::uid_of(object);
  for (const Json& owner : list_at(object, {"metadata", "ownerReferences"})) {
    if (life.owner_uid.empty() || runtime::bool_at(owner, {"controller"})) life.owner_uid = text_at(owner, {"uid"});
  }
  run_.recorder.event(run_.now(), logged_name(resource, object), std::move(life));
}

void ObjectLog::record_replaced_values(const Json& before, const Json& secret) {
  if (!run_.plan.scenario.trial || client::uid_of(before) != client::uid_of(secret)) return;
  for (const auto& [key, former] : list_at(before, {"data"}).items()) {
    const std::string value = text_at(secret, {"data", key});
    if (former == "" || value.empty() || former == value || lasting_part_of(text_at(former, {})) == lasting_part_of(value)) continue;
    const history::ValueReplaced replaced{
        {}, step_, client::namespace_of(secret), client::name_of(secret), text_at(secret, {"metadata", "generateName"}), key};
    run_.recorder.event(run_.now(), logged_name("secrets", secret), replaced);
  }
}

bool ObjectLog::expects_more() const {
  return std::ranges::any_of(objects_, [](const auto& entry) {
    const Json& object = *entry.second.object;
    const bool should_run =
        entry.second.resource == "pods" && client::is_pod_active(object) && !text_at(object, {"spec", "nodeName"}).empty();
    return client::is_deleting(object) || (should_run && !client::is_pod_ready(object) && !keeps_crashing(object));
  });
}

bool ObjectLog::has_hanging_step() const {
  return std::ranges::any_of(objects_, [this](const auto& entry) {
    const Json& object = *entry.second.object;
    return client::is_deleting(object) && !list_at(object, {"metadata", "finalizers"}).empty() && written_.contains(entry.first) &&
           written_.at(entry.first).by_step;
  });
}

std::vector<std::string> ObjectLog::gaps() const {
  std::vector<std::string> found;
  for (const auto& [resource, source] : sources_) {
    if (!source.informer || !source.informer->has_synced()) found.push_back(resource + " could not be listed");
  }
  return found;
}

/// Always false if the owner's kind is not watched.
bool ObjectLog::is_gone(const Json& owner, const std::string& namespace_name) const {
  return std::ranges::any_of(sources_, [&](const auto& entry) {
    const client::Informer* const informer = entry.second.informer.get();
    if (informer == nullptr || !informer->has_synced() || informer->type().kind != text_at(owner, {"kind"}) ||
        informer->type().group != scenario::api_group_of(owner)) {
      return false;
    }
    const auto is_owner = [&owner](const auto& stored) { return client::uid_of(*stored.second) == text_at(owner, {"uid"}); };
    // Look for the owner in all namespaces.
    if (namespace_name.empty() && informer->type().namespaced()) return std::ranges::none_of(informer->store().objects(), is_owner);
    const ObjectPointer found = informer->store().find(informer->type().namespaced() ? namespace_name : "", text_at(owner, {"name"}));
    return !uids_.contains(text_at(owner, {"uid"})) && (!found || client::uid_of(*found) != text_at(owner, {"uid"}));
  });
}

history::Snapshot ObjectLog::snapshot() const {
  SecretParts parts;
  for (const auto& [name, followed] : objects_) {
    if (followed.resource == "secrets") parts.add(*followed.object);
  }
  history::Snapshot all;
  for (const auto& [name, followed] : objects_) {
    if (is_machinery(followed.resource, *followed.object)) continue;
    Json object = form_.of_object(followed.resource, *followed.object);
    if (followed.resource == "secrets") object[history::secret_parts_key] = parts.of(*followed.object);
    const client::ResourceType& type = sources_.at(followed.resource).informer->type();
    object["apiVersion"] = type.api_version();  // the items of a list may lack these
    object["kind"] = type.kind;
    history::ObjectState state{followed.resource, client::namespace_of(object), client::name_of(object),
                               object.dump(-1, ' ', false, Json::error_handler_t::replace)};
    state.written = written_.contains(name) && written_.at(name).by_controller;
    if (followed.resource != "nodes") state.ticking = activity_.ticking(name);
    for (const Json& owner : list_at(object, {"metadata", "ownerReferences"})) {
      if (is_gone(owner, state.namespace_name)) state.owners_gone.push_back(text_at(owner, {"uid"}));
    }
    all.push_back(std::move(state));
  }
  return all;
}

}  // namespace skidpad::operators
