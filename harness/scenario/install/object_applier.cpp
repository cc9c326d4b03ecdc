#include "harness/scenario/install/object_applier.hpp"

#include "harness/cluster/installed_objects.hpp"

namespace skidpad::scenario {
namespace {

runtime::Error was_there_before(const std::string& what) {
  return {runtime::ErrorCode::already_exists, what +
                                                  " in the cluster already, and skidpad changes nothing that was there before; expected "
                                                  "another name or namespace, or the object under `skip`"};
}

bool is_claim_of_set(const std::string& claim, const Json& stateful_set) {
  const std::string stem = claim.substr(0, claim.find_last_not_of("0123456789") + 1);
  const Json& templates = runtime::list_at(stateful_set, {"spec", "volumeClaimTemplates"});
  return std::any_of(templates.begin(), templates.end(),
                     [&](const Json& one) { return stem == client::name_of(one) + "-" + client::name_of(stateful_set) + "-"; });
}

}  // namespace

void place_in_namespace(Json& object, client::Scope scope, const std::string& namespace_name) {
  if (scope == client::Scope::cluster) object["metadata"].erase("namespace");
  else if (client::namespace_of(object).empty()) object["metadata"]["namespace"] = namespace_name;
}

std::string answer_in(const runtime::Error& error) {
  const std::size_t colon = error.message.find(": ");
  return error.http_status == 0 || colon == std::string::npos ? error.message : error.message.substr(colon + 2);
}

Task<runtime::Result<client::ResourceType>> ObjectApplier::type_of(Json object) {
  const std::string kind = runtime::text_at(object, {"kind"}), api_version = runtime::text_at(object, {"apiVersion"}),
                    key = api_version + " " + kind;
  if (const auto known = types_.find(key); known != types_.end()) co_return known->second;
  CO_TRY(const client::ResourceType type, co_await kinds_.resolve(kind, api_version));
  if (type.kind != kind) co_return runtime::Error(runtime::ErrorCode::invalid, "kind: is " + in_quotes(kind) + "; expected " + type.kind);
  co_return types_[key] = type;
}

Task<runtime::Result<void>> ObjectApplier::announce(std::vector<const Json*> objects) {
  if (run_.driver.existing() == nullptr) co_return runtime::success();
  cluster::InstallNote note;
  std::set<std::string> paths;
  for (const Json* object : objects) {
    CO_TRY(const client::ResourceType type, co_await type_of(*object));
    const std::string path = type.path(client::namespace_of(*object), client::name_of(*object));
    if (!announced_.contains(path) && paths.insert(path).second) note.add(type, *object);
  }
  CO_TRY(co_await note.write_down(*run_.admin, run_.driver.existing()->run_namespace, run_.now()));
  announced_.merge(paths);
  co_return runtime::success();
}

/// The existing object, if it is not the run's; otherwise null. Everything in one of the run's Namespaces, such as the default
/// ServiceAccount, belongs to the run.
Task<runtime::Result<Json>> ObjectApplier::foreign_version_of(const client::ResourceType& type, const Json& object) {
  const std::string &run_namespace = run_.driver.existing()->run_namespace, &home = client::namespace_of(object);
  if (home == run_namespace) co_return Json();
  const auto there = co_await run_.admin->get(type, home, client::name_of(object));
  if (there ? cluster::is_installed_by(there.value(), run_namespace) : there.error().code == runtime::ErrorCode::not_found) {
    co_return Json();
  }
  if (!there || home.empty()) co_return there;
  const auto around = co_await run_.admin->get(client::types::namespaces, "", home);
  if (around && cluster::is_installed_by(around.value(), run_namespace)) co_return Json();
  co_return there;
}

/// The pods of a StatefulSet would write to the volumes that an earlier StatefulSet of the same name has left.
Task<runtime::Result<void>> ObjectApplier::refuse_foreign_claims(const Json& object) {
  if (runtime::list_at(object, {"spec", "volumeClaimTemplates"}).empty()) co_return runtime::success();
  client::ListOptions beside;
  beside.namespace_name = client::namespace_of(object);
  CO_TRY(const client::ObjectList claims, co_await run_.admin->list_all(client::types::persistent_volume_claims, std::move(beside)));
  for (const client::ObjectPointer& claim : claims.items) {
    if (is_claim_of_set(client::name_of(*claim), object) && !cluster::is_installed_by(*claim, run_.driver.existing()->run_namespace)) {
      co_return was_there_before("its claim " + client::name_of(*claim) + " is");
    }
  }
  co_return runtime::success();
}

Task<runtime::Result<Json>> ObjectApplier::send(const client::ResourceType& type, const Json& object, ApplyMode mode) {
  const std::string query = std::string("?fieldManager=skidpad&fieldValidation=Strict") + (mode == ApplyMode::dry_run ? "&dryRun=All" : "");
  const std::string body = object.dump(-1, ' ', false, Json::error_handler_t::replace);
  auto answer = co_await run_.admin->raw("PATCH", type.path(client::namespace_of(object), client::name_of(object)) + query + "&force=true",
                                         body, "application/apply-patch+yaml");
  // Server-side apply answers a misspelled field with status 500, and refuses some objects that can be created, such as a container with
  // one variable twice.
  if (!answer && answer.error().message.find("failed to create typed patch object") != std::string::npos) {
    const runtime::Error untyped(runtime::ErrorCode::invalid, answer.error().message, 400, "BadRequest");
    answer = co_await run_.admin->raw("POST", type.path(client::namespace_of(object)) + query, body);
    if (!answer && answer.error().code == runtime::ErrorCode::already_exists) co_return untyped;
  }
  if (!answer) co_return answer.error();
  co_return runtime::parse_json(answer.value());
}

Task<runtime::Result<Json>> ObjectApplier::apply(Json object, ApplyMode mode) {
  if (client::name_of(object).empty()) co_return runtime::Error(runtime::ErrorCode::invalid, "metadata.name: is missing; expected a name");
  CO_TRY(const client::ResourceType type, co_await type_of(object));
  const cluster::ExistingCluster* existing = run_.driver.existing();
  place_in_namespace(object, type.scope, run_.plan.workload_namespace);
  if (runtime::percent_encode(client::namespace_of(object)) != client::namespace_of(object)) {
    co_return runtime::Error(runtime::ErrorCode::invalid, "metadata.namespace: is not a name; expected a DNS label");
  }
  for (const char* exported : {"uid", "resourceVersion", "managedFields", "creationTimestamp", "generation", "selfLink"}) {
    object["metadata"].erase(exported);
  }
  try {
    for (const auto& watcher : run_.watchers) watcher->adjust_manifest(object);
    if (existing != nullptr) cluster::mark_as_installed(object, existing->run_namespace);
  } catch (const Json::type_error&) {
    co_return runtime::Error(runtime::ErrorCode::invalid,
                             "has a list, a map or a single value in the wrong place; expected the fields of a " + type.kind);
  }
  if (existing != nullptr) {
    CO_TRY(const Json foreign, co_await foreign_version_of(type, object));
    if (!foreign.is_null() && type == client::types::namespaces) co_return foreign;
    if (!foreign.is_null()) co_return was_there_before("is");
    CO_TRY(co_await refuse_foreign_claims(object));
  }
  if (mode == ApplyMode::real) {
    std::vector<const Json*> alone{&object};
    CO_TRY(co_await announce(std::move(alone)));
  }
  co_return co_await send(type, object, mode);
}

}  // namespace skidpad::scenario
