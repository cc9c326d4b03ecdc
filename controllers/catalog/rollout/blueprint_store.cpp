#include "controllers/catalog/rollout/blueprint_store.hpp"

#include "harness/catalog/next_blueprint.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog {

using runtime::Result;
using runtime::Task;
using runtime::text_at;

namespace {

std::string stored_text(const templates::Blueprint& blueprint) {
  return Json{{"blueprint", to_json(blueprint)}, {"helpFlags", blueprint.help_flags}}.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Result<templates::Blueprint> stored_blueprint(const std::string& text) {
  TRY(const Json json, runtime::parse_json(text));
  TRY(templates::Blueprint blueprint, templates::blueprint_from_json(runtime::find(json, {"blueprint"})));
  for (const auto& [component, list] : runtime::find(json, {"helpFlags"}).items()) {
    for (const std::string& name : client::machines::flags_in(list)) blueprint.help_flags[component].insert(name);
  }
  return blueprint;
}

}  // namespace

Json blueprint_store_object(const templates::Blueprint& first, const std::vector<std::string>& images) {
  const Json data = {{"running", first.version}, {"from.json", stored_text(first)}, {"images.json", Json(images).dump()}};
  return {{"apiVersion", "v1"},
          {"kind", "ConfigMap"},
          {"metadata", {{"name", blueprint_store_name}, {"namespace", "kube-system"}}},
          {"data", data}};
}

Task<Result<void>> BlueprintStore::load() {
  CO_TRY(Json object, co_await client_.get(client::types::config_maps, "kube-system", blueprint_store_name));
  co_return take(std::move(object));
}

Result<void> BlueprintStore::take(Json object) {
  if (client::resource_version_of(object) == client::resource_version_of(object_)) return runtime::success();
  std::map<std::string, Layout> layouts;
  for (const char* key : {"from.json", "to.json"}) {
    if (runtime::find(object, {"data", key}).is_null()) continue;
    TRY(const templates::Blueprint blueprint, stored_blueprint(text_at(object, {"data", key})));
    layouts[blueprint.version] = layout_of(blueprint);
  }
  if (!layouts.contains(text_at(object, {"data", "running"}))) {
    return runtime::Error(runtime::ErrorCode::invalid, "ConfigMap " + client::key_of(object) + " lacks the version that runs");
  }
  layouts_ = std::move(layouts);
  object_ = std::move(object);
  return runtime::success();
}

const Layout& BlueprintStore::running() const { return layouts_.at(text_at(object_, {"data", "running"})); }

Task<Result<void>> BlueprintStore::add(const templates::TemplateVersion& next, templates::Answers answers, std::string release) {
  templates::Blueprint from = running().blueprint;
  from.release = std::move(release);
  const auto images = runtime::parse_json(text_at(object_, {"data", "images.json"}));
  Json object = object_;
  object["data"]["from.json"] = stored_text(from);
  object["data"]["to.json"] =
      stored_text(next_blueprint(from, next, answers, client::machines::flags_in(images ? images.value() : Json())));
  CO_TRY(Json saved, co_await client_.update(client::types::config_maps, std::move(object)));
  co_return take(std::move(saved));
}

Task<Result<void>> BlueprintStore::set_running(std::string version) {
  if (version == running().blueprint.version || !layouts_.contains(version)) co_return runtime::success();
  Json object = object_;
  object["data"]["running"] = version;
  CO_TRY(Json saved, co_await client_.update(client::types::config_maps, std::move(object)));
  co_return take(std::move(saved));
}

}  // namespace skidpad::controllers::catalog
