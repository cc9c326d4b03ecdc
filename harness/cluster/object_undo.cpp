#include "harness/cluster/object_undo.hpp"

#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/proxy_routing.hpp"
#include "harness/cluster/step_undo.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::cluster {
namespace {

using client::KubernetesClient;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

constexpr std::string_view undo_prefix = "undo.skidpad.dev/";

Json json_of_value(const SettingValue& value) { return value ? Json(*value) : Json(); }

Json removal_steps(const client::ResourceType& type, const std::string& namespace_name, const std::string& name) {
  return {{"do", "delete"},        {"group", type.group},         {"version", type.version},
          {"plural", type.plural}, {"namespace", namespace_name}, {"name", name}};
}

Task<Result<void>> annotate_run(KubernetesClient& api, const ExistingCluster* cluster, std::string title, Json value) {
  if (cluster == nullptr) co_return runtime::success();
  Json patch;
  patch["metadata"]["annotations"][std::string(undo_prefix) + runtime::to_hex(runtime::sha256(title)).substr(0, 16)] = std::move(value);
  const auto patched =
      co_await api.patch(client::types::namespaces, "", cluster->run_namespace, client::PatchType::merge, std::move(patch));
  if (!patched) co_return runtime::wrap(patched.error(), "noting the undo of the " + title);
  co_return runtime::success();
}

// Each of these functions returns whether it changed something.

Task<Result<bool>> put_setting_back(KubernetesClient& api, Json steps) {
  const std::string setting = text_at(steps, {"setting"});
  const Json& before = runtime::find(steps, {"before"});
  const Json& ours = runtime::list_at(steps, {"ours"});
  bool is_changed = false;
  KubernetesClient::Change change = [&](Json& node) {
    const bool is_ours = std::find(ours.begin(), ours.end(), json_of_value(setting_of(node, setting))) != ours.end();
    is_changed = is_ours && put_setting(node, setting, before.is_string() ? SettingValue(before.get<std::string>()) : std::nullopt);
    return is_changed;
  };
  const std::string name = text_at(steps, {"name"});
  const auto updated = co_await api.update_with_retry(client::types::nodes, "", name, std::move(change));
  if (!updated && updated.error().code != ErrorCode::not_found) co_return updated.error();
  co_return updated.has_value() && is_changed;
}

Task<Result<bool>> put_node_back(KubernetesClient& api, Json steps) {
  const Json& former = runtime::find(steps, {"node"});
  bool is_changed = false;
  KubernetesClient::Change change = [&](Json& node) {
    is_changed = false;
    if (client::uid_of(node) == text_at(steps, {"uid"})) return false;
    for (const auto& [setting, value] : settings_of(former)) {
      if (!setting_of(node, setting) && !setting.starts_with("taint node.kubernetes.io/")) {
        is_changed = put_setting(node, setting, value) || is_changed;
      }
    }
    return is_changed;
  };
  const auto updated = co_await api.update_with_retry(client::types::nodes, "", client::name_of(former), std::move(change));
  if (updated) co_return is_changed;
  if (updated.error().code != ErrorCode::not_found) co_return updated.error();
  if (!runtime::bool_at(steps, {"create"})) co_return false;
  CO_TRY(co_await api.create(client::types::nodes, former));
  co_return true;
}

Task<Result<bool>> delete_if_ours(KubernetesClient& api, Json steps) {
  const client::ResourceType type(text_at(steps, {"group"}), text_at(steps, {"version"}), text_at(steps, {"plural"}), "",
                                  client::Scope::namespaced);
  const std::string namespace_name = text_at(steps, {"namespace"}), name = text_at(steps, {"name"});
  auto object = co_await api.get(type, namespace_name, name);
  if (object) {
    const bool has_failed = client::uid_of(object.value()) == text_at(steps, {"uid"}) &&
                            runtime::integer_at(object.value(), {"spec", "activeDeadlineSeconds"}) == 1;
    const bool is_created =
        steps.contains("owner") && client::annotation(object.value(), run_owner_annotation) == text_at(steps, {"owner"});
    if (!has_failed && !is_created) co_return false;
    client::DeleteOptions exactly;
    exactly.uid = client::uid_of(object.value());
    object = co_await api.remove(type, namespace_name, name, std::move(exactly));
  }
  if (!object && object.error().code != ErrorCode::not_found) co_return object.error();
  co_return object.has_value();
}

Task<Result<bool>> unroute_if_ours(KubernetesClient& api, Json steps) {
  bool is_changed = false;
  KubernetesClient::Change change = [&](Json& deployment) {
    return is_changed = proxy_of(deployment) == text_at(steps, {"proxy"}) && remove_proxy_route(deployment);
  };
  const std::string namespace_name = text_at(steps, {"namespace"}), name = text_at(steps, {"name"});
  const auto updated = co_await api.update_with_retry(client::types::deployments, namespace_name, name, std::move(change));
  if (!updated && updated.error().code != ErrorCode::not_found) co_return updated.error();
  co_return updated.has_value() && is_changed;
}

Task<Result<bool>> carry_out_undo(KubernetesClient& api, Json steps) {
  const std::string verb = text_at(steps, {"do"});
  if (verb == "set") co_return co_await put_setting_back(api, std::move(steps));
  if (verb == "restore") co_return co_await put_node_back(api, std::move(steps));
  if (verb == "unroute") co_return co_await unroute_if_ours(api, std::move(steps));
  if (verb == "revert") co_return co_await revert_steps(api, std::move(steps));
  if (verb == "delete") co_return co_await delete_if_ours(api, std::move(steps));
  co_return runtime::Error(ErrorCode::invalid, "this version of skidpad cannot read its undo");
}

}  // namespace

ObjectUndo undo_of_setting(const std::string& node, const std::string& setting, const SettingValue& before,
                           const std::vector<SettingValue>& ours) {
  Json steps = {{"do", "set"}, {"name", node}, {"setting", setting}, {"before", json_of_value(before)}, {"ours", Json::array()}};
  for (const SettingValue& value : ours) steps["ours"].push_back(json_of_value(value));
  return {setting + " of Node " + node, std::move(steps)};
}

ObjectUndo undo_of_deletion(const Json& node, Replacements replacements) {
  Json former = {{"apiVersion", "v1"}, {"kind", "Node"}, {"spec", runtime::find(node, {"spec"})}};
  former["metadata"] = {
      {"name", client::name_of(node)}, {"labels", client::labels_of(node)}, {"annotations", client::annotations_of(node)}};
  Json steps = {
      {"do", "restore"}, {"uid", client::uid_of(node)}, {"node", std::move(former)}, {"create", replacements == Replacements::none}};
  return {"deletion of Node " + client::name_of(node) + " (" + client::uid_of(node) + ")", std::move(steps)};
}

ObjectUndo undo_of_creation(const ExistingCluster* cluster, const client::ResourceType& type, Json& object) {
  ObjectUndo undo{type.kind + " " + client::key_of(object), removal_steps(type, client::namespace_of(object), client::name_of(object))};
  if (cluster != nullptr) undo.steps["owner"] = object["metadata"]["annotations"][run_owner_annotation] = cluster->run_owner;
  return undo;
}

ObjectUndo undo_of_failure(const std::string& namespace_name, const std::string& pod, const std::string& uid) {
  ObjectUndo undo{"failed Pod " + namespace_name + "/" + pod, removal_steps(client::types::pods, namespace_name, pod)};
  undo.steps["uid"] = uid;
  return undo;
}

ObjectUndo undo_of_proxy_route(const Json& deployment, const std::string& proxy) {
  return {"proxy of Deployment " + client::key_of(deployment),
          {{"do", "unroute"}, {"namespace", client::namespace_of(deployment)}, {"name", client::name_of(deployment)}, {"proxy", proxy}}};
}

Task<Result<void>> write_down(KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo) {
  undo.steps["title"] = undo.title;
  return annotate_run(api, cluster, undo.title, undo.steps.dump());
}

Task<Result<void>> strike_out(KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo) {
  return annotate_run(api, cluster, std::move(undo.title), Json());
}

Task<Result<void>> undo_all(KubernetesClient& api, Json run_namespace, std::vector<std::string>& undone) {
  Result<void> first = runtime::success();
  for (const auto& entry : client::annotations_of(run_namespace).items()) {
    if (!entry.key().starts_with(undo_prefix)) continue;
    const auto parsed = runtime::parse_json(client::annotation(run_namespace, entry.key()));
    const Json steps = parsed ? parsed.value() : Json::object();
    const std::string title = text_at(steps, {"title"}, "change " + entry.key());
    const auto changed = co_await carry_out_undo(api, steps);
    if (changed && changed.value()) undone.push_back(title);
    if (!changed && first) first = runtime::wrap(changed.error(), "taking back the " + title);
  }
  co_return first;
}

}  // namespace skidpad::cluster
