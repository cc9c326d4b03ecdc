#include "harness/cluster/step_undo.hpp"

namespace skidpad::cluster {
namespace {

Json without_servers_fields(Json object) {
  object.erase("status");
  for (const char* key : {"uid", "resourceVersion", "managedFields", "creationTimestamp", "generation"}) object["metadata"].erase(key);
  return object;
}

/// The part of `value` in which it differs from `other`; lists count as a whole.
Json differing_part(const Json& value, const Json& other) {
  if (!value.is_object() || !other.is_object()) return value;
  Json part = Json::object();
  for (const auto& entry : value.items()) {
    if (const Json& theirs = runtime::find(other, {entry.key()}); entry.value() != theirs) {
      part[entry.key()] = differing_part(entry.value(), theirs);
    }
  }
  return part;
}

/// For a list that others have changed too, such as a Node's taints.
Json list_reverted(const Json& now, const Json& before, const Json& after) {
  const auto has = [](const Json& list, const Json& item) { return std::find(list.begin(), list.end(), item) != list.end(); };
  Json list = Json::array();
  for (const Json& item : now) {
    if (has(before, item) || !has(after, item)) list.push_back(item);
  }
  // If an item that we added is missing, somebody has replaced it. The original must then not come back beside that replacement.
  const bool had_all_of_ours =
      std::all_of(after.begin(), after.end(), [&](const Json& item) { return has(before, item) || has(now, item); });
  for (const Json& item : before) {
    if (had_all_of_ours && !has(after, item) && !has(list, item)) list.push_back(item);
  }
  return list;
}

/// Null stands for an absent value.
Json value_reverted(Json now, const Json& before, const Json& after) {
  if (now == after) return before;
  const auto is_alike = [&now](const Json& other) { return other.is_null() || other.type() == now.type(); };
  if (!now.is_structured() || !is_alike(before) || !is_alike(after)) return now;
  if (now.is_array()) return list_reverted(now, before, after);
  std::set<std::string> keys;
  for (const Json* side : {&before, &after}) {
    for (const auto& entry : side->items()) keys.insert(entry.key());
  }
  for (const std::string& key : keys) {
    Json value = value_reverted(runtime::find(now, {key}), runtime::find(before, {key}), runtime::find(after, {key}));
    if (value.is_null()) now.erase(key);
    else now[key] = std::move(value);
  }
  return now;
}

}  // namespace

ObjectUndo undo_of_steps(const client::ResourceType& type, const Json& object) {
  return {"change of " + type.kind + (type.group.empty() ? "" : ".") + type.group + " " + client::key_of(object),
          {{"do", "revert"},
           {"group", type.group},
           {"version", type.version},
           {"plural", type.plural},
           {"kind", type.kind},
           {"namespace", client::namespace_of(object)},
           {"name", client::name_of(object)}}};
}

void add_patch(ObjectUndo& undo, const Json& before, const Json& after) {
  const Json from = without_servers_fields(before), to = without_servers_fields(after);
  undo.steps["patches"].push_back({{"before", differing_part(from, to)}, {"after", differing_part(to, from)}});
}

void add_deletion(ObjectUndo& undo, const Json& object) {
  undo.steps["deleted"] = without_servers_fields(object);
  undo.steps["uid"] = client::uid_of(object);
}

Json without_patches(Json object, const Json& steps) {
  const Json& patches = runtime::list_at(steps, {"patches"});
  for (auto patch = patches.rbegin(); patch != patches.rend(); ++patch) {
    object = value_reverted(std::move(object), runtime::find(*patch, {"before"}), runtime::find(*patch, {"after"}));
  }
  return object;
}

runtime::Task<runtime::Result<bool>> revert_steps(client::KubernetesClient& api, Json steps) {
  using runtime::text_at;
  const std::string namespace_name = text_at(steps, {"namespace"}), name = text_at(steps, {"name"});
  const client::ResourceType type(text_at(steps, {"group"}), text_at(steps, {"version"}), text_at(steps, {"plural"}),
                                  text_at(steps, {"kind"}), namespace_name.empty() ? client::Scope::cluster : client::Scope::namespaced);
  bool is_changed = false, is_ending = false;
  client::KubernetesClient::Change change = [&](Json& object) {
    is_ending = client::is_deleting(object) && client::uid_of(object) == text_at(steps, {"uid"});
    Json former = without_patches(object, steps);
    is_changed = former != object;
    object = std::move(former);
    return is_changed;
  };
  const auto updated = co_await api.update_with_retry(type, namespace_name, name, std::move(change));
  if (updated && is_ending) co_return runtime::Error(runtime::ErrorCode::unavailable, "it is still being deleted");
  if (updated) co_return is_changed;
  if (updated.error().code != runtime::ErrorCode::not_found) co_return updated.error();
  if (!steps.contains("deleted")) co_return false;
  CO_TRY(co_await api.create(type, without_patches(steps["deleted"], steps)));
  co_return true;
}

}  // namespace skidpad::cluster
