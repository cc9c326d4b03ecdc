#include "fakes/kube_apiserver/server/definition_upkeep.hpp"

#include "fakes/kube_apiserver/crd/custom_resources.hpp"
#include "fakes/kube_apiserver/server/api_services.hpp"
#include "fakes/kube_apiserver/server/field_owners.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::text_at;
using namespace std::chrono_literals;

}  // namespace

Task<void> DefinitionUpkeep::keep() {
  const std::string prefix = "/registry/apiextensions.k8s.io/customresourcedefinitions/";
  EventStream& events = context_.store.stream(prefix);
  for (;;) {
    const std::uint64_t position = events.end_position();
    std::string failure;
    try {
      awaits_objects_ = false;
      for (const ObjectPtr& definition : context_.store.cached_list(prefix)) co_await settle(definition);
      co_await settle_api_services(context_, objects_);
    } catch (const ApiError& error) {
      failure = error.message;
    }
    if (!failure.empty()) {
      context_.runtime.log().warning("definition_not_settled", {{"error", failure}});
      co_await context_.runtime.sleep_for(1s);
    } else if (events.end_position() == position && awaits_objects_) {
      (void)co_await events.changed().wait_for(context_.runtime, 5s);
    } else if (events.end_position() == position) {
      co_await events.changed().wait();
    }
  }
}

/// Deletes the objects of a terminating definition. Returns false while finalizers hold some of them.
Task<bool> DefinitionUpkeep::clear(const Json& definition) {
  const std::string now = context_.now_text();
  const std::string objects =
      "/registry/" + text_at(definition, {"spec", "group"}) + "/" + text_at(definition, {"spec", "names", "plural"}) + "/";
  bool cleared = true;
  for (const ObjectPtr& object : context_.store.cached_list(objects)) {
    WriteExtras extras;
    if (runtime::list_at(object->value(), {"metadata", "finalizers"}).empty()) {
      const Revision gone_at = co_await context_.store.remove(object, std::move(extras));
      cleared = cleared && gone_at != 0;
      continue;
    }
    cleared = false;
    if (!find(object->value(), {"metadata", "deletionTimestamp"}).is_null()) continue;
    Mutation mark = [&now](const ObjectPtr& present) {
      Json marked = present ? present->value() : Json();
      if (present) {
        marked["metadata"].update({{"deletionTimestamp", now},
                                   {"deletionGracePeriodSeconds", 0},
                                   {"generation", runtime::integer_at(marked, {"metadata", "generation"}) + 1}});
      }
      return Change(std::move(marked));
    };
    (void)co_await context_.store.update(object->key(), std::move(mark), std::move(extras));
  }
  if (cleared) co_return true;
  Mutation note = [](const ObjectPtr& present) {
    Json noted = present ? present->value() : Json();
    if (present) (void)CustomResources::note_cleanup(noted);
    return Change(std::move(noted));
  };
  WriteExtras extras;
  const std::string name = text_at(definition, {"metadata", "name"});
  (void)co_await context_.store.update("/registry/apiextensions.k8s.io/customresourcedefinitions/" + name, std::move(note),
                                       std::move(extras));
  co_return false;
}

Task<void> DefinitionUpkeep::settle(ObjectPtr definition) {
  const std::string now = context_.now_text();
  const Json& value = definition->value();
  if (find(value, {"metadata", "deletionTimestamp"}).is_null()) {
    Json wanted = value;
    const std::set<std::string> taken = CustomResources::of(context_.store).names_taken(value);
    if (!CustomResources::establish(wanted, taken, now)) co_return;
    Mutation mutation = [&](const ObjectPtr& present) -> Change {
      if (!present) throw conflict(*find_built_in_kind("apiextensions.k8s.io/v1", "CustomResourceDefinition"), "", "gone");
      Json next = present->value();
      (void)CustomResources::establish(next, taken, now);
      track_fields(next, present->value(), "kube-apiserver", "status", now,
                   *find_built_in_kind("apiextensions.k8s.io/v1", "CustomResourceDefinition"));
      return Change(std::move(next));
    };
    WriteExtras extras;
    (void)co_await context_.store.update(definition->key(), std::move(mutation), std::move(extras));
    co_return;
  }
  const Json& finalizers = runtime::list_at(value, {"metadata", "finalizers"});
  if (std::find(finalizers.begin(), finalizers.end(), custom_cleanup) == finalizers.end()) co_return;
  if (!co_await clear(value)) {
    awaits_objects_ = true;
    co_return;
  }
  Mutation finish = [&](const ObjectPtr& present) -> Change {
    if (!present) throw conflict(*find_built_in_kind("apiextensions.k8s.io/v1", "CustomResourceDefinition"), "", "gone");
    Json next = present->value();
    Json kept = Json::array();
    for (const Json& finalizer : runtime::list_at(next, {"metadata", "finalizers"})) {
      if (finalizer != custom_cleanup) kept.push_back(finalizer);
    }
    if (kept.empty()) return Change::removal(std::move(next));
    next["metadata"]["finalizers"] = std::move(kept);
    return Change(std::move(next));
  };
  bool gone = false;
  try {
    WriteExtras extras;
    (void)co_await context_.store.update(definition->key(), std::move(finish), std::move(extras));
  } catch (const ApiError& error) {
    if (error.code != 409) throw;
    gone = true;
  }
  (void)gone;
}

}  // namespace skidpad::fakes::kube_apiserver
